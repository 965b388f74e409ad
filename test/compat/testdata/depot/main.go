// Depot is a strict handler written against the Go SDK. depot.py and depot.ts do the same.
//
// $REPLICA is its specifier, and $VERSION the version of its code; version 2 adds the step "insure".
// For the requests in $RENAMED, the step "charge" has another name, so the handler holds their calls.
// Each side effect appends a line to the file $EFFECTS.
//
// The fixtures hold calls that this handler began, so its steps, questions and output must not change.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	ctx := context.Background()
	agent := client.Agent("acme", "go", os.Getenv("REPLICA"))
	c := must(client.Connect(ctx, client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: agent}))
	version := must(strconv.Atoi(os.Getenv("VERSION")))
	fmt.Println("connected")
	log.Fatal(c.Serve(ctx, handle, client.ServeResumable(), client.ServeStrict(), client.ServeVersion(version), client.ServeMessages()))
}

func handle(ctx context.Context, call *client.Call) error {
	first := "charge"
	if slices.Contains(strings.Fields(os.Getenv("RENAMED")), call.Text) {
		first = "pay"
	}
	if err := step(ctx, call, first); err != nil {
		return err
	}
	if call.Version() >= 2 {
		if err := step(ctx, call, "insure"); err != nil {
			return err
		}
	}
	wish, err := wait(ctx, call)
	if err != nil {
		return err
	}
	if err := step(ctx, call, "ship"); err != nil {
		return err
	}
	_, err = fmt.Fprintf(call, "version %d: %s", call.Version(), wish)
	return err
}

func wait(ctx context.Context, call *client.Call) (string, error) {
	if call.Text != "message" {
		reply, err := call.Ask(ctx, "Ship?", client.AskKey("ship"))
		return reply.Text, err
	}
	messages, err := call.WaitForMessages(ctx)
	if err != nil {
		return "", err
	}
	return messages[0].Text, nil
}

func step(ctx context.Context, call *client.Call, name string) error {
	_, err := client.RunStep(ctx, call, name, func(context.Context, *client.Call) (bool, error) {
		file := must(os.OpenFile(os.Getenv("EFFECTS"), os.O_APPEND|os.O_WRONLY, 0))
		must(fmt.Fprintf(file, "go: %s: %s\n", call.Text, name))
		return true, file.Close()
	})
	return err
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return v
}
