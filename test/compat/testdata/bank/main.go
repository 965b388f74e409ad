// Bank is written against the Go SDK of 1.0.0. Its first argument selects one of these parts:
//
//	teller         answers calls with a resumable handler that is not strict, as bank.py and bank.ts do, and sets reminders
//	account NAME   runs the agent ag::acme::account::NAME, which has a state
//
// Each side effect of a call appends a line to the file $EFFECTS. $UPGRADED is empty while the release runs the program,
// which then stops in the middle of some work. The fixtures hold that work, so the steps and the state must not change.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/aether-gateway/gateway/client"
)

const workspace = "acme"

var upgraded = os.Getenv("UPGRADED") != ""

func main() {
	ctx := context.Background()
	options := client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN")}
	switch os.Args[1] {
	case "teller":
		options.Identity = teller
		c := must(client.Connect(ctx, options))
		fmt.Println("connected")
		check(c.Serve(ctx, handle, client.ServeResumable()))
	case "account":
		fmt.Println("starting")
		check(runAccount(ctx, options, os.Args[2]))
	}
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
