package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// roleCrowd is the role of the process that has a crowd's users. In one process with the workers,
	// they would delay those.
	roleCrowd = "crowd"
	// crowdVariable has that process's crowdPlan, as JSON.
	crowdVariable = "BENCH_CROWD"
	// arrivalInterval keeps the first connects within admission.rate.
	arrivalInterval = time.Second / 500
)

type crowdPlan struct {
	Users                  int
	KeyFile, First, Second string
	// Broadcasts is the number that each user must get, in order. Unless it is 0, the users recover.
	Broadcasts int
}

// runCrowd is the main function of roleCrowd. It prints a line when all users have connected, when all
// have connected again, and when each has received its messages. A signal ends it.
func runCrowd() error {
	var p crowdPlan
	if err := json.Unmarshal([]byte(os.Getenv(crowdVariable)), &p); err != nil {
		return err
	}
	keys, err := auth.LoadKeyFiles(p.KeyFile)
	if err != nil {
		return err
	}
	var returned, received sync.WaitGroup
	returned.Add(p.Users)
	received.Add(p.Users * (1 + p.Broadcasts))
	arrivals := time.NewTicker(arrivalInterval)
	err = inLines(context.Background(), 2*visitLines, p.Users, func(ctx context.Context, i int) error {
		o, err := userOptions(keys.First(), i, tokenLife)
		if err != nil {
			return err
		}
		var sessions atomic.Int64
		var first sync.Once
		o.Addr, o.Others = p.First, []string{p.Second}
		o.OnNotice = func(n client.Notice) {
			if _, connected := n.(client.Connected); connected && sessions.Add(1) == 2 {
				returned.Done()
			}
		}
		o.Recover = p.Broadcasts > 0
		next := 0
		o.Handler = func(_ context.Context, m *client.Message) error {
			if m.Topic != "gu::"+workspace {
				first.Do(received.Done)
			} else if string(m.Payload) == strconv.Itoa(next) {
				next++
				received.Done()
			}
			return nil
		}
		<-arrivals.C
		ctx, cancel := context.WithTimeout(ctx, crowdLimit)
		defer cancel()
		_, err = client.Connect(ctx, o)
		return err
	})
	arrivals.Stop()
	if err != nil {
		return err
	}
	fmt.Println("connected")
	returned.Wait()
	fmt.Println("returned")
	received.Wait()
	fmt.Println("received")
	select {}
}
