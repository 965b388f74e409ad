// Command http-get makes an HTTP call through the gateway, and prints the response as it arrives.
//
//	export AETHER_TOKEN=$(bin/gateway token create --kind agent --workspace demo --impl reader --spec 1)
//	go run ./examples/http-get sv::files /LICENSE
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	log.SetFlags(0)
	if err := run(context.Background(), os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 2 {
		return errors.New("usage: http-get TARGET PATH")
	}
	c, err := client.Connect(ctx, client.Options{
		Identity: client.Agent("demo", "reader", "1"),
	})
	if err != nil {
		return err
	}
	defer c.Close(ctx) //nolint:errcheck // the call has ended

	web := &http.Client{Transport: c.HTTPTransport(args[0])}
	response, err := web.Get("http://target" + args[1]) // the transport ignores the host
	if err != nil {
		return err
	}
	defer response.Body.Close()
	fmt.Fprintln(os.Stderr, response.Status)
	_, err = io.Copy(os.Stdout, response.Body)
	return err
}
