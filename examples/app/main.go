// This program has the three parts of the application. Each runs in processes of its own:
//
//	app backend   serves the page, and signs its tokens
//	app agents    hosts an agent for each customer, which turns her orders into tasks
//	app worker    runs the tasks of all customers
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

func main() {
	var err error
	switch strings.Join(os.Args[1:], " ") {
	case "backend":
		err = runBackend(context.Background())
	case "agents": // the environment has the gateway's address and the host's token
		err = agent.Host(context.Background(), "account", agent.HostOptions{}, newAccount)
	case "worker": // `gateway run` puts its address, identity and token into the environment
		err = newWorker().Run(context.Background(), client.Options{})
	default:
		err = errors.New("usage: app backend|agents|worker")
	}
	if err != nil {
		log.Fatal(err)
	}
}
