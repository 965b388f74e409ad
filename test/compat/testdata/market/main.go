// Market is a strict handler written against the Go SDK. market.py and market.ts do the same.
//
// A triggered call collects the events of an order. The request "refund" sends a message and uses a joined tool.
// The request "use TOOL ARGUMENTS" only uses a tool.
// Any other request is a number of model tokens, which the handler spends before each of two questions.
// Each side effect appends a line to the file $EFFECTS.
//
// The fixtures hold calls that this handler began, so its steps, questions and output must not change.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	ctx := context.Background()
	agent := client.Agent("acme", "go", os.Getenv("REPLICA"))
	c := must(client.Connect(ctx, client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: agent}))
	fmt.Println("connected")
	log.Fatal(c.Serve(ctx, handle, client.ServeStrict(), client.ServeMessages()))
}

func handle(ctx context.Context, call *client.Call) error {
	switch {
	case call.Trigger != nil:
		return collect(ctx, call)
	case call.Text == "refund":
		return refund(ctx, call)
	case strings.HasPrefix(call.Text, "use "):
		words := strings.SplitN(call.Text, " ", 3)
		result, err := call.Tool(ctx, "ag::acme::till::1", words[1], json.RawMessage(words[2]))
		if err != nil {
			return err
		}
		return call.WriteData("", "application/json", result)
	}
	return spend(ctx, call)
}

func collect(ctx context.Context, call *client.Call) error {
	events := []string{call.Text}
	for n := 0; ; n++ {
		if n == len(events) {
			messages, err := call.WaitForMessages(ctx)
			if err != nil {
				return err
			}
			for _, message := range messages {
				events = append(events, message.Text)
			}
		}
		item := decode[struct{ Item string }]([]byte(events[n])).Item
		err := record(ctx, call, fmt.Sprint("item-", n), fmt.Sprintf("%s: item %d is %s", call.Trigger.Subject, n, item))
		if err != nil || item == "last" {
			return err
		}
	}
}

func refund(ctx context.Context, call *client.Call) error {
	err := call.Send(ctx, "announce", "ag::acme::ledger::1", []byte("go"))
	if err != nil {
		return err
	}
	result, err := call.Tool(ctx, "ag::acme::till::1", "refund", map[string]string{"order": "go"})
	if err != nil {
		return err
	}
	_, err = call.WriteString(decode[struct{ Content []struct{ Text string } }](result).Content[0].Text)
	return err
}

func spend(ctx context.Context, call *client.Call) error {
	for _, key := range []string{"draft", "review"} {
		_, err := client.RunStep(ctx, call, key, func(_ context.Context, call *client.Call) (bool, error) {
			return true, call.Usage("large", must(strconv.Atoi(call.Text)), 0)
		})
		if err != nil {
			return err
		}
		_, err = call.Ask(ctx, "Go on?", client.AskKey(key))
		if err != nil {
			return err
		}
	}
	_, err := call.WriteString("done")
	return err
}

func record(ctx context.Context, call *client.Call, step, effect string) error {
	_, err := client.RunStep(ctx, call, step, func(context.Context, *client.Call) (bool, error) {
		file := must(os.OpenFile(os.Getenv("EFFECTS"), os.O_APPEND|os.O_WRONLY, 0))
		must(fmt.Fprintf(file, "go: %s\n", effect))
		return true, file.Close()
	})
	return err
}

func decode[T any](data []byte) (v T) {
	err := json.Unmarshal(data, &v)
	return must(v, err)
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return v
}
