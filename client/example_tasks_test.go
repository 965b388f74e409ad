package client_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// A backend gives a task to a pool, and prints its reports and its end.
func ExampleClient_CreateTask() {
	ctx := context.Background()
	ended := make(chan struct{}, 1)
	backend, err := client.Connect(ctx, client.Options{
		Addr: "127.0.0.1:50051", Token: os.Getenv("AETHER_TOKEN"), Identity: client.Agent("demo", "backend", "1"),
		OnNotice: func(n client.Notice) {
			update, ok := n.(client.Progressed)
			if !ok {
				return
			}
			fmt.Println(update.Progress.State, update.Progress.Completion)
			if client.TaskStatus(update.Progress.State).Over() {
				ended <- struct{}{}
			}
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	defer backend.Close(ctx)

	_, err = backend.CreateTask(ctx, client.TaskSpec{
		Pool: "encoder", Type: "encode", Payload: []byte("talk.mp4"),
		Attempts:      5,               // by default, a task has only one
		ReportTimeout: 2 * time.Minute, // a hung worker loses the task
	})
	if err != nil {
		log.Fatal(err)
	}
	<-ended
}

// A task starts tomorrow. With the key, a program that repeats the request creates no second task.
func ExampleClient_CreateTask_later() {
	ctx := context.Background()
	backend, err := client.Connect(ctx, client.Options{Addr: "127.0.0.1:50051", Token: os.Getenv("AETHER_TOKEN"), Identity: client.Agent("demo", "backend", "1")})
	if err != nil {
		log.Fatal(err)
	}
	defer backend.Close(ctx)

	id, err := backend.CreateTask(ctx, client.TaskSpec{
		Pool: "mailer", Type: "remind", Key: "remind/order-7", Attempts: 5,
		StartAt: time.Now().Add(24 * time.Hour),
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("the reminder is task", id)
}

// A worker reports each finished part, so that the next attempt continues after it. Start the
// program with `gateway run --as tb::demo::encoder`, which supplies the address and the credential.
func ExampleTaskRun() {
	const parts = 4
	encode := func(ctx context.Context, task *client.TaskRun) error {
		done := 0
		if task.LastReport != nil {
			done = task.LastReport.Step.Number
		}
		for part := done + 1; part <= parts; part++ {
			fmt.Printf("encoding part %d of %s\n", part, task.Payload)
			err := task.Report(ctx, client.Progress{Completion: float64(part) / parts, Step: client.Step{Number: part}})
			if err != nil {
				return err
			}
		}
		return nil
	}
	err := client.Run(context.Background(), client.Options{TaskHandler: encode}, nil)
	if err != nil {
		log.Fatal(err)
	}
}
