// Shop is an application written against the Go SDK. shop.py and shop.ts do the same.
//
//	shop serve   answer calls as the agent "go", and append each side effect to the file $EFFECTS
//	shop call    call that agent as a user, and print its question, its answer and its file
//
// The fixtures hold calls that this handler began, so its steps, questions and output must not change.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

var agent = client.Agent("acme", "go", "1")

func main() {
	ctx := context.Background()
	options := client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: agent}
	if os.Args[1] == "call" {
		options.Identity, options.Workspace = client.User("erin", "go"), "acme"
		order(ctx, must(client.Connect(ctx, options)))
		return
	}
	c := must(client.Connect(ctx, options))
	fmt.Println("connected")
	log.Fatal(c.Serve(ctx, handle, client.ServeResumable()))
}

func order(ctx context.Context, user *client.Client) {
	file := must(user.Upload(ctx, client.Upload{Name: "order.txt", Content: strings.NewReader("ten desks")}))
	answer := must(user.Call(ctx, agent.Address(), "question", client.WithFiles(file)))
	_, err := answer.Text(ctx)
	if client.CodeOf(err) != client.CodeNeedsInput {
		log.Fatalf("got %v, want a question", err)
	}
	question, _ := errors.AsType[*client.Error](err)
	fmt.Println(question.Message)
	check(answer.ReplyTo(ctx, answer.Question(), "yes"))
	fmt.Println(must(answer.Text(ctx)))
	fmt.Println(string(must(answer.Files()[0].Bytes(ctx))))
	check(user.Close(ctx))
}

func record(call *client.Call, effect string) {
	file := must(os.OpenFile(os.Getenv("EFFECTS"), os.O_APPEND|os.O_WRONLY, 0))
	must(fmt.Fprintf(file, "go: %s: %s\n", call.Text, effect))
	check(file.Close())
}

func handle(ctx context.Context, call *client.Call) error {
	receipt, err := client.RunStep(ctx, call, "pay", func(ctx context.Context, call *client.Call) (map[string]int, error) {
		record(call, "pay")
		fmt.Fprint(call, "paying;")
		return map[string]int{"amount": 10}, nil
	})
	if err != nil {
		return err
	}
	fmt.Fprintf(call, "paid %d €;", receipt["amount"])
	err = call.WriteFile(ctx, client.Upload{Name: "receipt.txt", Content: strings.NewReader("a receipt")})
	if err != nil {
		return err
	}
	outcome, err := wait(ctx, call, receipt)
	if err != nil {
		return err
	}
	goods, err := client.RunStep(ctx, call, "ship", func(ctx context.Context, call *client.Call) ([]byte, error) {
		record(call, "ship")
		return call.Files[0].Bytes(ctx)
	})
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(call, "%s;shipped %s", outcome, goods)
	return err
}

func wait(ctx context.Context, call *client.Call, receipt map[string]int) (string, error) {
	if kind, isParent := strings.CutPrefix(call.Text, "parent of "); isParent {
		child, err := call.Call(ctx, agent.Address(), "child's "+kind, client.WithFiles(call.Files...))
		if err != nil {
			return "", err
		}
		text, err := child.Text(ctx)
		return "(" + text + ")", err
	}
	if strings.HasSuffix(call.Text, "sleep") {
		return "slept", call.Sleep(ctx, must(time.ParseDuration(os.Getenv("SLEEP_SECONDS")+"s")))
	}
	// This result is stored as a file.
	scan, err := client.RunStep(ctx, call, "scan", func(_ context.Context, call *client.Call) ([]byte, error) {
		record(call, "scan")
		return bytes.Repeat([]byte("x"), 1_100_000), nil
	})
	if err != nil {
		return "", err
	}
	reply, err := call.Ask(ctx, "Ship?", client.AskData(receipt), client.AskChoices("yes", "no"))
	return fmt.Sprintf("%s said %s to %d bytes", reply.By, reply.Text, len(scan)), err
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
