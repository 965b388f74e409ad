// This program has the three parts of the application. Each runs in processes of its own:
//
//	app backend   serves the page, and signs its tokens
//	app agent     takes the jobs of one customer
//	app worker    runs the jobs of all customers
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	var err error
	switch strings.Join(os.Args[1:], " ") {
	case "backend":
		err = runBackend()
	case "agent": // `gateway run` puts its address, identity and token into the environment
		err = newAccount().Run(context.Background(), client.Options{})
	case "worker":
		err = newWorker().Run(context.Background(), client.Options{})
	default:
		err = errors.New("usage: app backend|agent|worker")
	}
	if err != nil {
		log.Fatal(err)
	}
}
