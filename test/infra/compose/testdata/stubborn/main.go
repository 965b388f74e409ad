// Command stubborn is an agent that ignores SIGTERM, and that connects again whenever its client has stopped.
package main

import (
	"context"
	"fmt"
	"os/signal"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	signal.Ignore(syscall.SIGTERM)
	for ; ; time.Sleep(200 * time.Millisecond) {
		c, err := client.Connect(context.Background(), client.Options{Handler: reply})
		if err != nil {
			fmt.Println("unauthenticated:", client.IsUnauthenticated(err), err)
			continue
		}
		<-c.Done()
	}
}

func reply(ctx context.Context, m *client.Message) error {
	_, err := m.Reply(ctx, []byte("started"))
	return err
}
