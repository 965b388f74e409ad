// Restateobject serves a counter as a virtual object of Restate. It is the peer of the program host with -state.
package main

import (
	"context"
	"fmt"
	"log"
	"log/slog"
	"os"

	restate "github.com/restatedev/sdk-go"
	"github.com/restatedev/sdk-go/server"
)

func add(ctx restate.ObjectContext, _ restate.Void) (int, error) {
	count, err := restate.Get[int](ctx, "count")
	if err != nil {
		return 0, err
	}
	restate.Set(ctx, "count", count+1)
	return count + 1, nil
}

func main() {
	warnings := slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})
	counter := restate.NewObject("Counter").Handler("add", restate.NewObjectHandler(add))
	fmt.Println("running", os.Args[1])
	log.Fatal(server.NewRestate().WithLogger(warnings, true).Bind(counter).Start(context.Background(), os.Args[1]))
}
