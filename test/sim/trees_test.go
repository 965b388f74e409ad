//go:build integration

package sim

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
)

// checkConversation checks the history and the state that a root sees, and writes its own id to the
// state.
func (x performance) checkConversation(ctx context.Context) error {
	messages, err := x.call.History(ctx)
	if err != nil {
		return err
	}
	var history string
	for _, m := range messages {
		history += fmt.Sprintf("%s %q %s; ", m.Role, m.Text, m.Status)
	}
	first, _ := x.histories.LoadOrStore(x.root.key, history)
	writer, found, err := x.call.State().Get(ctx, "writer")
	if err != nil {
		return err
	}
	// A restore excuses the checks. The handler still writes, because each run must repeat the earlier ones.
	intact := !x.timeline.rolledBack(time.Time{}, time.Now())
	if intact && first != history {
		x.violate("the history is the same on every replay", "%s had %s and has %s", x.root.key, first, history)
	}
	if t, _, err := x.w.Database.Store().Task(ctx, string(writer)); intact && err == nil && found && t.ID != x.call.ID &&
		(t.State != store.TaskCompleted || t.ContextID != x.root.conversation || !strings.Contains(t.Creator, x.root.user)) {
		x.violate("a call starts from the state of a completed call of its conversation", "%s has that of %s, which is %s", x.root.key, writer, t.State)
	}
	return x.call.State().Put(ctx, "writer", []byte(x.call.ID))
}

func (l *applications) open() []store.Task {
	return l.openTasks(func(t store.Task) bool { return t.Implementation == "planner" || t.Implementation == "helper" })
}

func (l *applications) finished() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !slices.ContainsFunc(l.trees, func(t *tree) bool { return !t.read }) && len(l.open()) == 0
}

func (l *applications) check() {
	for _, t := range l.open() {
		l.violate("no call of a tree is stranded", "%v", machinetest.Stranded{Task: t, Why: t.Reason + " " + t.Wait.Encode()})
	}
	ctx, cancel := context.WithTimeout(l.ctx, time.Minute)
	defer cancel()
	host, readers := l.w.Host("tree reader"), map[string]*client.Client{}
	defer host.Crash()
	for _, t := range l.snapshot() {
		l.tally.add("trees", 1)
		t.walk(func(*handlerPlan) { l.tally.add("trees: planned calls", 1) })
		if !t.read {
			l.violate("a reader gets a call to its end", "%s (%s)", t.key, t.id)
		}
		stored, found := l.storedTask(t.id)
		switch {
		case !found && l.timeline.rolledBack(t.created, time.Now()):
			l.tally.add("trees: lost in a restore", 1)
		case !found:
			l.violate("a stored call is kept", "%s (%s)", t.key, t.id)
		case stored.State.Over():
			l.tally.add("trees: "+string(stored.State), 1)
			l.checkEnd(t, stored)
			if readers[t.user] == nil {
				readers[t.user] = host.MustConnect(client.Options{Identity: client.User(t.user, "reader")})
			}
			if stored.State == store.TaskCompleted {
				l.checkStoredText(ctx, readers[t.user], t)
			}
		}
	}
	l.checkTurnTaking()
}

// snapshot copies the ledger.
func (l *applications) snapshot() (trees []*tree) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, t := range l.trees {
		c := new(*t)
		c.runs = nil
		for _, r := range t.runs {
			c.runs = append(c.runs, new(*r))
		}
		trees = append(trees, c)
	}
	return trees
}

// checkEnd checks why a root has ended, and that nothing of its tree ran on.
func (l *applications) checkEnd(t *tree, root store.Task) {
	switch {
	case root.State == store.TaskCompleted, root.State == store.TaskCancelled && t.stopAfter > 0:
	case root.State == store.TaskFailed && t.deadline > 0 && !root.EndedAt.Before(t.created.Add(t.deadline-2*time.Millisecond)):
	case root.State == store.TaskFailed && strings.Contains(root.Reason, "workers in a row") && !l.timeline.calm(t.created, root.EndedAt, t.to):
	default:
		l.violate("a tree ends only by its handler, its user, its deadline or five lost workers", "%s is %s: %s", t.key, root.State, root.Reason)
	}
	if limit := root.CreatedAt.Add(t.deadline + 2*time.Second); t.deadline > 0 && root.EndedAt.After(limit) && l.timeline.calm(root.CreatedAt, limit) {
		l.violate("a call ends at its deadline", "%s ended at %s", t.key, clock(root.EndedAt))
	}
	due := root.EndedAt.Add(cancelLimit)
	for _, r := range t.runs {
		from := root.EndedAt
		if r.began.Before(from) {
			from = r.began
		}
		if (r.end.IsZero() || r.end.After(due)) && l.timeline.calm(from, due, plannerPool, helperPool) {
			l.violate("nothing runs on in a tree that has ended", "%s was %s at %s, and %s ran %s until %s", t.key, root.State, clock(root.EndedAt), r.by, r.key, clock(r.end))
		}
	}
}

// checkStoredText reads a completed call as a new window does, and from its conversation.
func (l *applications) checkStoredText(ctx context.Context, reader *client.Client, t *tree) {
	var text, history string
	answer, err := reader.Attach(ctx, t.id)
	if err == nil {
		text, err = answer.Text(ctx)
	}
	records, _, listErr := reader.Conversation(ctx, client.ConversationFilter{ContextID: t.conversation, Limit: 100})
	for _, record := range records {
		for _, m := range record.Messages {
			switch {
			case m.CallID != t.id || m.Role != client.RoleAgent:
			case m.Question:
				l.tally.add("trees: questions at the root", 1)
			default:
				history += m.Text
			}
		}
	}
	if text != t.text() || history != t.text() {
		l.violate("the text equals that of an undisturbed run", "%s has %q (%v) and the history %q (%v), want %q", t.key, text, err, history, listErr, t.text())
	}
}

// checkTurnTaking checks that the calls of one conversation to one target never ran at once.
func (l *applications) checkTurnTaking() {
	last := map[string][]*handlerRun{}
	for _, t := range l.snapshot() {
		thread := t.user + t.conversation + t.to
		own := slices.DeleteFunc(t.runs, func(r *handlerRun) bool { return r.key != t.key || r.end.IsZero() })
		for _, a := range own {
			for _, b := range last[thread] {
				// A cancelled handler may take a moment to return.
				overlaps := a.began.Add(cancelLimit).Before(b.end) && b.began.Add(cancelLimit).Before(a.end)
				if overlaps && l.timeline.calm(a.began, a.end, t.to) && l.timeline.calm(b.began, b.end, t.to) {
					l.violate("the calls of a conversation take turns", "%s began at %s, and %s at %s", a.key, clock(a.began), b.key, clock(b.began))
				}
			}
		}
		last[thread] = append(last[thread], own...)
	}
}
