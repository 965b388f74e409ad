// Package eventload is a workload for triggers, which the simulation and the tests on real servers share.
//
// The events of each key are numbered from 0. The handler appends the numbers that it gets to the state of the key's
// conversation, so an event that is lost, repeated or out of order stays visible there.
package eventload

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// The workspace, and the names of the two triggers. Each calls the pool with its name.
const Workspace, Queue, Join = "w", "triggers", "joins"

// Setting returns the value of the configuration key triggers.
func Setting(names ...string) string {
	var list []string
	for _, name := range names {
		whenBusy := map[string]string{Queue: "queue", Join: "join"}[name]
		list = append(list, fmt.Sprintf("{name: %[1]s, from: 'event::w', filter: '%[1]s.*', call: 'tb::w::%[1]s', key: subject.2, when_busy: %s}", name, whenBusy))
	}
	return "[" + strings.Join(list, ", ") + "]"
}

// Send sends the event with a number until it is stored, or ctx or the client ends.
func Send(ctx context.Context, c *client.Client, trigger string, key, number int) error {
	subject, text := fmt.Sprint(trigger, ".", key), strconv.Itoa(number)
	if trigger == Changes && IsExtra(number) {
		subject += ".extra"
	}
	for {
		_, err := c.Send(ctx, "event::w", []byte(text), client.WithSubject(subject), client.WithMessageID(subject+"."+text))
		if err == nil || ctx.Err() != nil || c.Err() != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// Serve runs the handler on a worker of a trigger's pool. A call that joins ends after a quiet time, or with a full batch.
func Serve(ctx context.Context, c *client.Client, quiet time.Duration) error {
	const fullBatch = 7
	return c.Serve(ctx, func(ctx context.Context, call *client.Call) error {
		seen, _, err := call.State().Get(ctx, "seen")
		if err != nil {
			return err
		}
		if call.Trigger == nil {
			_, err = call.Write(seen)
			return err
		}
		batch := []string{call.Text}
		for call.Trigger.Name == Join && len(batch) < fullBatch && err == nil {
			err = call.Timeout(ctx, "", quiet, func(ctx context.Context) error {
				events, err := call.WaitForMessages(ctx)
				for _, e := range events {
					batch = append(batch, e.Text)
				}
				return err
			})
		}
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		return call.State().Put(ctx, "seen", fmt.Appendf(seen, "%s ", strings.Join(batch, " ")))
	}, client.ServeResumable(), client.ServeMessages(), client.ServeAttempts(100), client.ServeConcurrency(32))
}

// Seen returns the numbers that the calls of a key have got, after those calls have ended. c must be the
// service sv::trigger::TRIGGER.
func Seen(ctx context.Context, c *client.Client, trigger string, key int) ([]string, error) {
	answer, err := c.Call(ctx, "tb::w::"+trigger, "", client.InConversation(strconv.Itoa(key)))
	if err != nil {
		return nil, err
	}
	text, err := answer.Text(ctx)
	return strings.Fields(text), err
}

// Numbers returns what [Seen] must return after count events.
func Numbers(count int) (numbers []string) {
	for n := range count {
		numbers = append(numbers, strconv.Itoa(n))
	}
	return numbers
}
