//go:build integration

package chaos

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/faults/chaos/check"
)

// renderPool is a durable pool whose jobs are long, fail, or kill their worker.
const renderPool = "tb::" + ws + "::render"

// The workers' model is down for modelOutage in every modelPeriod.
const (
	modelPeriod = time.Minute
	modelOutage = 10 * time.Second
)

// nature is the effect of a job on its handler.
type nature int

const (
	quickJob  nature = iota
	longJob          // it runs for 2 to 13 s
	flakyJob         // its first two attempts fail
	poisonJob        // it kills its worker
)

func natureOf(m check.Message) nature {
	switch {
	case m.To != renderPool:
		return quickJob
	case m.Seq%100 == 10:
		return poisonJob
	case m.Seq%10 == 3:
		return longJob
	case m.Seq%5 == 1:
		return flakyJob
	}
	return quickJob
}

// renderer is a worker of renderPool under a supervisor that restarts it.
type renderer struct {
	*receiver
}

// addRenderPool adds the pool's workers and its sender to a workload that has
// not started.
func (w *workload) addRenderPool() {
	w.tb.Helper()
	for i := range 4 {
		r := w.newReceiver(fmt.Sprintf("renderer%d", i), kind{
			identity: client.Task(ws, "render"),
			claims:   auth.Claims{Kind: auth.KindTask, Workspaces: []string{ws}, Impl: "render"},
		})
		r.Exclusive, r.Own, r.Workers, r.Class = "", "", renderPool, "long jobs"
		r.options.Durable, r.options.Concurrency, r.options.Unordered = true, 3, i != 2
		r.restless, r.wire.flighty, r.trusting = i == 0, i == 1, i >= 2
		r.Remembers = !r.trusting // the SDK's memory ends with each crash
		w.receive(r.Name, renderer{r}, r.Receiver)
	}
	w.send("director", agent(ws, "director"), patient, []string{renderPool})
	w.senders[len(w.senders)-1].pace = 400 * time.Millisecond
}

// run implements [runner]. A restless renderer also crashes or is redeployed
// every 10 to 40 s.
func (r renderer) run(ctx context.Context, settle, stop <-chan struct{}, connected func()) error {
	for {
		poisoned := make(chan check.Message, 1)
		o := r.options
		o.Handler = func(ctx context.Context, m *client.Message) error { return r.render(ctx, m, settle, poisoned) }
		c, err := r.connectWith(ctx, o)
		if err != nil {
			return err
		}
		connected()
		var leave <-chan time.Time
		if r.restless && !closed(settle) {
			leave = time.After(10*time.Second + time.Duration(r.rng.Int64N(int64(30*time.Second))))
		}
		select {
		case m := <-poisoned:
			r.note(check.Crashed, m, 0)
			r.wire.crash(c)
		case <-leave:
			if r.rng.IntN(2) == 0 {
				closeClient(c, false) // it cuts off a job that needs more than 5 s
				break
			}
			r.note(check.Crashed, check.Message{}, 0)
			r.wire.crash(c)
		case <-c.Done():
		case <-stop:
			closeClient(c, true)
			return nil
		}
		if !wait(ctx, 200*time.Millisecond+time.Duration(r.rng.Int64N(int64(time.Second)))) {
			return nil
		}
	}
}

// render is the handler.
func (r renderer) render(ctx context.Context, m *client.Message, settle <-chan struct{}, poisoned chan<- check.Message) error {
	job, err := parse(m.Source, m.Topic, m.ID, m.Payload)
	if err != nil {
		return client.Drop(err) // the wire has recorded it
	}
	modelDown := !closed(settle) && time.Since(r.wire.rec.start)%modelPeriod >= modelPeriod-modelOutage
	switch n := natureOf(job); {
	case n == poisonJob:
		select {
		case poisoned <- job:
		default: // the worker is dying already
		}
		<-ctx.Done()
		return ctx.Err()
	case modelDown:
		r.note(check.Failed, job, m.Attempt)
		return errors.New("the model is down")
	case n == flakyJob && m.Attempt <= 2:
		r.note(check.Failed, job, m.Attempt)
		return client.RetryAfter(errors.New("too many requests"), time.Duration(m.Attempt-1)*time.Second)
	case n == longJob:
		r.note(check.Long, job, m.Attempt)
		if !wait(ctx, time.Duration(2+job.Seq/10%12)*time.Second) {
			return ctx.Err()
		}
	}
	return r.handle(ctx, m)
}

func (r renderer) note(kind check.Kind, m check.Message, attempt int) {
	r.wire.rec.note(check.Event{Kind: kind, Who: r.Name, Sender: m.Sender, To: m.To, Seq: m.Seq, Attempt: attempt})
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
