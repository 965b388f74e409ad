// Command ticker connects the agents "post", "send" and "try". Each answers a message with a series of
// numbers, until the file that the message names exists. It records each run, failure and end.
// Only "try" does not wait for the log.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	connect("post")
	connect("send")
	connect("try")
	fmt.Println("connected")
	select {}
}

func connect(mode string) {
	record := func(words ...any) {
		file := must(os.OpenFile(os.Getenv("EFFECTS")+mode, os.O_APPEND|os.O_WRONLY, 0))
		defer file.Close()
		must(fmt.Fprintln(file, words...))
	}
	o := client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: client.Agent("acme", os.Getenv("NAME"), mode)}
	o.NoWaitForLog = mode == "try"
	o.OnNotice = func(n client.Notice) {
		if refused, ok := n.(client.Refused); ok {
			record(refused.Err.Code)
		}
	}
	var c *client.Client
	o.Handler = func(ctx context.Context, m *client.Message) error {
		record("run")
		for n := 0; ; n++ {
			_, err := os.Stat(string(m.Payload))
			if err == nil {
				record("end", n)
				return nil
			}
			if mode == "post" {
				_, err = c.Post(ctx, m.Source, []byte(strconv.Itoa(n)))
			} else {
				_, err = c.Send(ctx, m.Source, []byte(strconv.Itoa(n)))
			}
			if err != nil {
				record(client.CodeOf(err))
			}
			time.Sleep(100 * time.Millisecond)
		}
	}
	c = must(client.Connect(context.Background(), o))
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return v
}
