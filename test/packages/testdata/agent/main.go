// Command agent serves calls, and prints the answer to a call of its own.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	ctx := context.Background()
	c, err := client.Connect(ctx, client.Options{Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: client.Agent("demo", "hello", "1")})
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		log.Fatal(c.Serve(ctx, func(_ context.Context, call *client.Call) error {
			_, err := fmt.Fprint(call, "hello, ", call.Text)
			return err
		}))
	}()
	answer, err := c.Call(ctx, c.Address(), "SDK")
	if err != nil {
		log.Fatal(err)
	}
	text, err := answer.Text(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(text)
	<-c.Done()
}
