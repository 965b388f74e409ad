// Command kv is an agent that keeps a counter shared by all agents of its implementation, and a
// checkpoint that it loads again after a restart.
//
//	AETHER_TOKEN=$(bin/gateway token create --kind agent --workspace demo --impl counter --spec 1) go run ./examples/kv
package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"log"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	c, err := client.Connect(ctx, client.Options{
		Identity: client.Agent("demo", "counter", "1"),
	})
	if err != nil {
		return err
	}
	defer c.Close(ctx) //nolint:errcheck // the program ends

	// The implementation's keys in this workspace arrive with the connection.
	config, err := c.Config(ctx)
	if err != nil {
		return err
	}
	fmt.Printf("shared by all: %s visits\n", orNone(config.Workspace["visits"]))

	// No visit is counted twice or lost, however many agents count.
	visits, err := c.Keys(client.KeySpace{}).Add(ctx, "visits", 1, 0)
	if err != nil {
		return err
	}
	fmt.Printf("counted: %d visits\n", visits)

	// A checkpoint is private to this agent, and survives a restart.
	last, err := c.LoadCheckpoint(ctx, "last")
	if err != nil {
		return err
	}
	if len(last.Data) == 8 {
		fmt.Printf("the previous run counted %d\n", binary.BigEndian.Uint64(last.Data))
	}
	return c.SaveCheckpoint(ctx, "last", binary.BigEndian.AppendUint64(nil, uint64(visits)), client.DefaultTTL)
}

func orNone(value []byte) string {
	if value == nil {
		return "no"
	}
	return string(value)
}
