// Command worker serves the pool of package eventload that its first argument names, at the gateways that follow.
package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

func main() {
	ctx := context.Background()
	c, err := client.Connect(ctx, client.Options{
		Identity: client.Task(eventload.Workspace, os.Args[1]), Addr: os.Args[2], Others: os.Args[3:], Token: os.Getenv("AETHER_TOKEN"),
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(eventload.Serve(ctx, c, 200*time.Millisecond))
}
