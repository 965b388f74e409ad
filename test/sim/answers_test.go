//go:build integration

package sim

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
)

// cancelLimit is the time within which a cancellation reaches the handler.
const cancelLimit = time.Second

func (l *calls) open() []store.Task {
	return l.openTasks(func(t store.Task) bool { return t.Implementation == "solo" || t.Implementation == "replica" })
}

func (l *calls) finished() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !slices.ContainsFunc(l.all, func(c *call) bool { return c.reads == 0 || c.readers > 0 }) && len(l.open()) == 0
}

func (l *calls) check() {
	for _, t := range l.open() {
		l.violate("no call is stranded", "%v", machinetest.Stranded{Task: t, Why: string(t.Payload)})
	}
	ctx, cancel := context.WithTimeout(l.ctx, time.Minute)
	defer cancel()
	host, readers := l.w.Host("reader"), map[string]*client.Client{}
	defer host.Crash()
	l.mu.Lock()
	var all []call
	for _, c := range l.all {
		all = append(all, *c)
		all[len(all)-1].turns = nil
		for _, t := range c.turns {
			all[len(all)-1].turns = append(all[len(all)-1].turns, new(*t))
		}
	}
	l.mu.Unlock()
	for _, c := range all {
		l.tally.add("calls", 1)
		if c.reads == 0 || c.readers > 0 {
			l.violate("a reader gets a call to its end", "%s (%s) has %d waiting readers", c.key, c.id, c.readers)
		}
		stored, found := l.storedTask(c.id)
		ended := time.Now()
		if found && !stored.EndedAt.IsZero() {
			ended = stored.EndedAt
		}
		switch {
		case l.timeline.rolledBack(c.created, ended):
			l.tally.add("calls: rolled back by a restore", 1)
		case !found:
			l.violate("a stored call is kept", "%s (%s)", c.key, c.id)
		case !stored.EndedAt.IsZero():
			l.tally.add("calls: "+string(stored.State), 1)
			if readers[c.user] == nil {
				readers[c.user] = host.MustConnect(client.Options{Identity: client.User(c.user, "reader")})
			}
			l.checkOutcome(&c, stored)
			l.checkEvents(ctx, readers[c.user], &c)
		}
	}
}

// checkOutcome checks how and when a call has ended.
func (l *calls) checkOutcome(c *call, stored store.Task) {
	switch {
	case stored.State == store.TaskCompleted, stored.State == store.TaskCancelled && c.stopping:
	case stored.State == store.TaskFailed && c.attempts == 0 && !l.timeline.calm(c.created, stored.EndedAt, c.to):
	default:
		l.violate("only a fault fails a call, and only without attempts left", "%s is %s: %s", c.key, stored.State, stored.Reason)
	}
	// An undisturbed call takes up to 20 s for each turn, and may run each twice.
	limit := taskLimit + time.Duration(len(c.words))*40*time.Second
	if due := l.timeline.deadline(c.created, limit, c.to, c.user); stored.EndedAt.After(due) {
		l.violate("a call ends in time after a fault", "%s was created at %s, due at %s and ended at %s", c.key, clock(c.created), clock(due), clock(stored.EndedAt))
	}
	for _, t := range c.turns {
		due := c.stopped.Add(cancelLimit)
		if !c.stopped.IsZero() && t.began.Before(c.stopped) && (t.end.IsZero() || t.end.After(due)) && l.timeline.calm(t.began, due, c.to) {
			l.violate("a cancellation reaches the handler within a second", "%s was cancelled at %s, and %s ran until %s", c.key, clock(c.stopped), t.by, clock(t.end))
		}
	}
}

// checkEvents reads a call that has ended from its start, as a new window does.
func (l *calls) checkEvents(ctx context.Context, reader *client.Client, c *call) {
	answer, err := reader.Attach(ctx, c.id)
	if err != nil {
		l.violate("a stored call is kept", "%s: %v", c.key, err)
		return
	}
	var seq uint64
	question, askedIn := "", map[string]int{} // the attempt in which each question was first stored
	for e, err := range answer.Events(ctx) {
		if err != nil {
			break
		}
		if seq++; e.Seq != seq {
			l.violate("events are numbered without holes", "%s has %d in place of %d", c.key, e.Seq, seq)
		}
		switch {
		case e.Status == client.TaskWaitingInput:
			if question = e.Reason; askedIn[question] == 0 {
				askedIn[question] = e.Attempt
			}
		case e.Kind == client.EventInput:
			l.tally.add("replies", 1)
			if string(e.Data) != replyTo(question) {
				l.violate("a reply reaches only its question", "%q answers %q", e.Data, question)
			}
		}
	}
	for _, t := range c.turns {
		if attempt := askedIn[c.question(t.number)]; attempt > 0 && t.attempt > attempt && t.number > 0 {
			l.violate("a reply is not used again after the next question", "%s ran turn %d of %s in attempt %d; attempt %d had finished it", t.by, t.number, c.key, t.attempt, attempt)
		}
	}
	text, err := answer.Text(ctx)
	if answer.Status() != client.TaskCompleted {
		return
	}
	if err != nil {
		l.violate("a reader gets a call to its end", "a new window in %s: %v", c.key, err)
	}
	l.checkText("a new window", c, text, len(c.words)-1)

	records, _, err := reader.Conversation(ctx, client.ConversationFilter{ContextID: c.key})
	if err != nil || len(records) != 1 {
		l.violate("one key makes one call", "the conversation %s has %d calls, error %v", c.key, len(records), err)
		return
	}
	history := ""
	for _, m := range records[0].Messages {
		if m.Role == client.RoleAgent && !m.Question {
			history += m.Text
		}
	}
	l.checkText("the history", c, history, len(c.words)-1)
}
