package a2ajoin

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

const (
	// parkedPrefix begins the keys of the calls whose tasks are open at the server. The gateway gives a worker
	// no call that waits or has been cancelled, so a new connector finds them by these keys.
	parkedPrefix = "aether.a2a.waiting/"
	parkedTTL    = 90 * 24 * time.Hour
	// maxPollDelay is the longest time between two polls of a task that waits.
	maxPollDelay = 10 * time.Second
	// rememberAfter is how long a turn runs before it gets a key. A short call thus needs no further writes.
	rememberAfter = time.Second
)

// parking is a task of the server that waits for its caller. Without a State, it runs or is to be cancelled.
type parking struct {
	TaskID a2a.TaskID    `json:"taskId"`
	State  a2a.TaskState `json:"state"`
	// Question is a digest of the question's text.
	Question string `json:"question"`
	// Data is a digest of the question's data. A stored record may lack it.
	Data string `json:"data,omitempty"`
}

func parkingAt(task a2a.TaskID, s a2a.TaskStatus) parking {
	return parking{TaskID: task, State: s.State, Question: derivedID(transcript.Text(s.Message)), Data: dataDigest(s.Message)}
}

// leftFor reports whether a status is no longer the one at which the task was parked.
func (p parking) leftFor(s a2a.TaskStatus) bool {
	now := parkingAt(p.TaskID, s)
	return now.State != p.State || s.Message != nil && (now.Question != p.Question || p.Data != "" && now.Data != p.Data)
}

// pollDelay grows with the time since the last change.
func pollDelay(changed time.Time) time.Duration {
	return min(max(time.Since(changed)/20, retryEvery), maxPollDelay)
}

func (c *Connector) keys() *client.Keys {
	return c.gateway.Keys(client.KeySpace{Scope: client.ScopeWorkspaceExclusive})
}

// park records a task that outlasts its turn, and watches it.
func (c *Connector) park(ctx context.Context, call string, p parking, release func()) {
	c.record(ctx, call, p)
	c.watch(call, p, release)
}

// remember records a running task, so that a new connector can cancel it if its call has ended meanwhile.
func (t *turn) remember(ctx context.Context) {
	if t.link.TaskID == "" {
		t.running = time.After(rememberAfter)
		return
	}
	t.running = nil
	t.record(ctx, t.call.ID, parking{TaskID: t.link.TaskID})
}

// forget deletes the record of a running task, if the turn has one.
func (t *turn) forget() {
	if t.running == nil {
		_ = t.keys().Delete(t.ctx, parkedPrefix+t.call.ID) // the next connector deletes it otherwise
	}
}

func (c *Connector) record(ctx context.Context, call string, p parking) {
	value, _ := json.Marshal(p) // strings always encode
	if err := c.keys().Put(ctx, parkedPrefix+call, value, parkedTTL); err != nil {
		c.server.Logger().Warn("cannot store an open task; after a restart the connector does not watch it", "task", call, "error", err)
	}
}

// restore watches the calls that an earlier connector has parked.
func (c *Connector) restore(ctx context.Context) {
	for entry, err := range c.keys().List(ctx, parkedPrefix) {
		var p parking
		if err != nil {
			c.server.Logger().Warn("cannot list the waiting tasks; only a reply continues them", "error", err)
		} else if json.Unmarshal(entry.Value, &p) == nil {
			c.watch(strings.TrimPrefix(entry.Key, parkedPrefix), p, c.server.Hold())
		}
	}
}

// watch polls both sides of a parked call until its next turn, and then calls release. The gateway does
// not notify a worker about a call that it no longer holds.
func (c *Connector) watch(call string, p parking, release func()) {
	ctx, cancel := context.WithCancel(c.ctx)
	c.mu.Lock()
	if earlier := c.parked[call]; earlier != nil {
		earlier()
	}
	c.parked[call] = cancel
	c.mu.Unlock()
	go func() {
		defer release()
		known := &client.Call{ID: call}
		var hiddenSince time.Time
		for began := time.Now(); delay.Sleep(ctx, pollDelay(began)); {
			info, err := c.gateway.Task(ctx, call)
			if err == nil {
				known.Caller, known.Metadata = info.Creator, info.Metadata
				hiddenSince = time.Time{}
			}
			// A hidden call is deleted, or runs on another replica, which then soon continues the task.
			hidden := client.CodeOf(err) == client.CodeNotFound
			if hidden && hiddenSince.IsZero() {
				hiddenSince = time.Now()
			}
			switch {
			case ctx.Err() != nil: // the next turn has begun during the read
			case err == nil && info.Status == client.TaskCompleted: // so the server's task has ended too
				c.unpark(c.ctx, call)
			case hidden && c.movedOn(forCall(ctx, known), p):
				c.unpark(c.ctx, call)
			case hidden && time.Since(hiddenSince) >= c.recovery(), err == nil && info.Status.Over():
				for first := time.Now(); !c.cancel(ctx, known, p.TaskID) && c.server.Running() && time.Since(first) < c.StallTimeout; {
					if !delay.Sleep(ctx, pollDelay(first)) {
						return
					}
				}
				c.unpark(c.ctx, call)
			case err == nil && info.Status == client.TaskWaitingInput && c.movedOn(forCall(ctx, known), p):
				if _, err := c.gateway.ResumeTask(ctx, call); err != nil && ctx.Err() == nil {
					c.server.Logger().Warn("cannot withdraw a question that the server no longer asks; retrying", "task", call, "error", err)
				}
			}
		}
	}()
}

// movedOn reports whether the server's task has stopped waiting without a message, such as after a sign-in.
func (c *Connector) movedOn(ctx context.Context, p parking) bool {
	ctx, cancel := context.WithTimeout(ctx, c.recovery())
	defer cancel()
	for event, err := range guarded(c.get(p.TaskID)(ctx)) {
		if task, ok := event.(*a2a.Task); ok && err == nil && p.leftFor(task.Status) {
			return true
		}
	}
	return false
}

func (c *Connector) unpark(ctx context.Context, call string) {
	c.mu.Lock()
	cancel := c.parked[call]
	delete(c.parked, call)
	c.mu.Unlock()
	if cancel != nil {
		cancel()
		_ = c.keys().Delete(ctx, parkedPrefix+call) // the next connector deletes it otherwise
	}
}
