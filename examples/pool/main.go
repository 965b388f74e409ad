// Command pool is one worker of a pool. Start it in several terminals,
// and send jobs from another one:
//
//	AETHER_TOKEN=$(bin/gateway token create --kind task --workspace demo --impl render) go run ./examples/pool
//	bin/gateway send --as ag::demo::boss::1 --to tb::demo::render --text 3s
//	bin/gateway pools list
//
// A job's text is the time that it takes. The job "busy" fails twice first. Once
// a worker has connected, the pool also keeps jobs while no worker runs.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c, err := client.Connect(ctx, client.Options{
		Identity:    client.Task("demo", "render"),
		Concurrency: 2,
		Unordered:   true,
		Handler:     render,
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("connected as %s", c.Address())
	select {
	case <-ctx.Done():
	case <-c.Done():
		log.Fatal(c.Err())
	}
	// Jobs that need longer return to the pool and lose no attempt.
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := c.Close(ctx); err != nil {
		log.Print(err)
	}
}

func render(ctx context.Context, m *client.Message) error {
	job := string(m.Payload)
	log.Printf("job %q, attempt %d", job, m.Attempt)
	if job == "busy" {
		if m.Attempt < 3 {
			return client.RetryAfter(errors.New("the model is busy"), 2*time.Second)
		}
		return nil
	}
	duration, err := time.ParseDuration(job)
	if err != nil {
		return client.Drop(err) // a retry cannot help
	}
	select {
	case <-time.After(duration):
		log.Printf("job %q is done", job)
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
