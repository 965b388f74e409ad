//go:build integration

package sdk_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// An error after a wait holds the call, until a deploy fixes it.
func ExampleRun() {
	gateway, stop := startGateway()
	defer stop()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	user, err := client.Connect(ctx, client.Options{Addr: gateway.Addr, Token: gateway.UserToken("ada", "demo"), Identity: client.User("ada", "window-1")})
	if err != nil {
		log.Fatal(err)
	}
	defer user.Close(ctx)
	answer, err := user.Call(ctx, "ag::demo::shop::1", "a teapot")
	if err != nil {
		log.Fatal(err)
	}
	serving, stopServing := context.WithCancel(ctx) // as SIGTERM does
	go func() {
		defer stopServing()
		for event := range answer.Events(ctx) {
			if event.Held {
				fmt.Println(event.Reason)
				return
			}
		}
	}()

	agent := client.Options{Addr: gateway.Addr, Token: gateway.AgentToken("demo", "shop"), Identity: client.Agent("demo", "shop", "1")}
	err = client.Run(serving, agent, func(ctx context.Context, call *client.Call) error {
		err := call.Sleep(ctx, time.Millisecond)
		if err != nil {
			return err
		}
		return errors.New("a typo")
	})
	fmt.Println(err)
	// Output:
	// The call waits for a fix of the agent, and will then continue.
	// <nil>
}
