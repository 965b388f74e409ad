// Command lazy is an agent that an orchestrator launches on demand. It replies to its backlog and
// exits when it is idle. Its clean close completes the launch, and unacknowledged messages launch
// it again. Three launches without progress in ten minutes cause a ten-minute cooldown, so a real
// agent should idle for longer.
//
// Start examples/process-orchestrator as its comment says, and then send a message:
//
//	bin/gateway send --as us::alice::cli --to ag::demo::lazy::1 --text 'Wake up' --wait
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const idleAfter = 5 * time.Second

func main() {
	busy := make(chan struct{}, 1)
	c, err := client.Connect(context.Background(), client.Options{
		Identity: client.Agent(os.Getenv("AETHER_WORKSPACE"), os.Getenv("AETHER_IMPLEMENTATION"), os.Getenv("AETHER_SPECIFIER")),
		Handler: func(ctx context.Context, m *client.Message) error {
			select {
			case busy <- struct{}{}:
			default:
			}
			_, err := m.Reply(ctx, fmt.Appendf(nil, "I was launched on demand. You said: %s", m.Payload))
			return err
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	config, err := c.Config(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("%s was launched for task %s", c.Address(), config.Task["task_id"])
	idle := time.NewTimer(idleAfter)
	for {
		select {
		case <-busy:
			idle.Reset(idleAfter)
		case <-idle.C:
			log.Printf("%s is idle and stops", c.Address())
			if err := c.Close(context.Background()); err != nil {
				log.Fatal(err)
			}
			return
		case <-c.Done():
			log.Fatal(c.Err())
		}
	}
}
