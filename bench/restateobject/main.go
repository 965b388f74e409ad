// Restateobject serves two virtual objects of Restate. The counter is the peer of the program host with -state, and the
// coordinator that of the program coordinator.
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

// review fans files out, and stores and returns their comments.
func review(ctx restate.ObjectContext, files []string) ([]string, error) {
	calls := make([]restate.ResponseFuture[string], len(files))
	for i, file := range files {
		calls[i] = restate.Service[string](ctx, "Worker", "comment").RequestFuture(file)
	}
	comments := make([]string, len(files))
	for i, call := range calls {
		comment, err := call.Response()
		if err != nil {
			return nil, err
		}
		comments[i] = comment
	}
	restate.Set(ctx, "comments", comments)
	return comments, nil
}

func comment(_ restate.Context, file string) (string, error) { return file + ":", nil }

func main() {
	warnings := slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})
	counter := restate.NewObject("Counter").Handler("add", restate.NewObjectHandler(add))
	coordinator := restate.NewObject("Coordinator").Handler("review", restate.NewObjectHandler(review))
	worker := restate.NewService("Worker").Handler("comment", restate.NewServiceHandler(comment))
	fmt.Println("running", os.Args[1])
	log.Fatal(server.NewRestate().WithLogger(warnings, true).Bind(counter).Bind(coordinator).Bind(worker).Start(context.Background(), os.Args[1]))
}
