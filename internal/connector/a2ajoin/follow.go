package a2ajoin

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// progress tracks whether the server still works on a task. A server whose executor has crashed may
// report the task as working for ever.
type progress struct {
	// changed is when the task last changed, or the turn began.
	changed  time.Time
	snapshot [sha256.Size]byte // of the last poll
	// events counts all that the server has sent in this turn.
	events int
}

// take notes an event of a stream. Its snapshots may differ from polls in form, so they are no change.
func (p *progress) take(event a2a.Event) {
	p.events++
	if _, isSnapshot := event.(*a2a.Task); !isSnapshot {
		p.changed = time.Now()
	}
}

// polled notes a poll, and reports whether it differs from the previous one.
func (p *progress) polled(task *a2a.Task) bool {
	encoded, _ := json.Marshal(task) // it was decoded from JSON
	before := p.snapshot
	if p.snapshot = sha256.Sum256(encoded); before == p.snapshot || before == [sha256.Size]byte{} {
		return false
	}
	p.changed = time.Now()
	return true
}

// cutByServer reports whether a stream has failed for another reason than the connector's own limits.
func cutByServer(err error) bool {
	_, silent := errors.AsType[*join.TimeoutError](err)
	_, large := errors.AsType[*http.MaxBytesError](err)
	return err != nil && !silent && !large
}

func (c *Connector) get(id a2a.TaskID) request {
	return once(func(ctx context.Context) (*a2a.Task, error) {
		return c.remote.GetTask(ctx, &a2a.GetTaskRequest{ID: id})
	})
}

// subscribe omits the outcome. A subscription may miss or repeat output at its start, so the outcome
// comes from a poll.
func (c *Connector) subscribe(id a2a.TaskID) request {
	return func(ctx context.Context) iter.Seq2[a2a.Event, error] {
		return func(yield func(a2a.Event, error) bool) {
			for event, err := range c.remote.SubscribeToTask(ctx, &a2a.SubscribeToTaskRequest{ID: id}) {
				if u, ok := event.(*a2a.TaskStatusUpdateEvent); ok && transcript.Settled(u.Status.State) || !yield(event, err) {
					return
				}
			}
		}
	}
}

// follow reads the server's task, by subscriptions and polls, until its outcome. If cut is set, the task's
// stream has broken, and the server must soon show that the task is alive: by a change, or by any
// event of a subscription.
func (t *turn) follow(ctx context.Context, cut bool) error {
	for began, seen := time.Now(), time.Now(); ; {
		t.last = nil
		err := t.consume(ctx, t.get(t.link.TaskID), t.recovery())
		if err == nil && t.outcome == nil {
			cut = !t.progress.polled(t.last) && cut
			switch {
			case cut && time.Since(began) >= t.recovery():
				return fmt.Errorf("the A2A server's stream broke, and its task has not changed for %s; the server's log may have the reason", t.recovery())
			case time.Since(t.progress.changed) >= t.StallTimeout:
				return fmt.Errorf("the A2A server's task has not changed for %s, which is the connector's --a2a-stall-timeout", t.StallTimeout)
			case t.subscribes && !transcript.Asks(t.last.Status.State): // a task that has missed its reply has no events
				before, limit := t.progress.events, min(t.Timeout, t.StallTimeout)
				if cut {
					limit = t.recovery()
				}
				err = t.consume(ctx, t.subscribe(t.link.TaskID), limit)
				cut = cut && t.progress.events == before
			}
			seen = time.Now()
		}
		switch _, broken := errors.AsType[serverError](err); {
		case t.outcome != nil, err != nil && !broken:
			return err
		case errors.Is(err, a2a.ErrTaskNotFound) && time.Since(seen) > retryEvery:
			return fmt.Errorf("%w: it no longer knows the task's id", errLost)
		case time.Since(seen) >= t.recovery():
			return fmt.Errorf("%w: it has not responded for %s: %w", errLost, t.recovery(), err)
		case !delay.Sleep(ctx, retryEvery):
			return ctx.Err()
		}
		if err := t.revive(ctx); err != nil {
			return err
		}
	}
}
