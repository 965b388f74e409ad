// Command echo is the shortest agent: it replies with the payload that it receives.
//
//	AETHER_TOKEN=$(bin/gateway token create --kind agent --workspace demo --impl echo --spec 1) go run ./examples/echo
//	bin/gateway send --as us::alice::cli --to ag::demo::echo::1 --text 'Are you there?' --wait
package main

import (
	"context"
	"log"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	c, err := client.Connect(context.Background(), client.Options{
		Identity: client.Agent("demo", "echo", "1"), Concurrency: 16,
		Handler: func(ctx context.Context, m *client.Message) error {
			_, err := m.Reply(ctx, m.Payload)
			return err
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("connected as %s", c.Address())
	<-c.Done()
	log.Fatal(c.Err())
}
