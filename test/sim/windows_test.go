//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// watch is the main function of a user's window. It follows each of the user's calls that has not
// been read to its end, and each that a retry or a restore has opened again.
func (l *calls) watch(p *process, user string) {
	following := map[*call]chan struct{}{}
	for tick := 0; world.Sleep(p.Context(), 500*time.Millisecond); tick++ {
		open := map[string]bool{}
		if tick%10 == 0 {
			for _, t := range l.openTasks(func(store.Task) bool { return true }) {
				open[t.ID] = true
			}
		}
		l.mu.Lock()
		for _, c := range l.all {
			if done := following[c]; c.user != user || c.id == "" || c.reads > 0 && !open[c.id] || done != nil && !isClosed(done) {
				continue
			}
			done, id := make(chan struct{}), c.id
			following[c] = done
			c.readers++
			p.spawn(func() {
				defer close(done)
				ended := l.follow(p, c, id)
				l.mu.Lock()
				defer l.mu.Unlock()
				if c.readers--; ended {
					c.reads++
				}
			})
		}
		l.mu.Unlock()
	}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// follow reads a call and replies to its questions. It reports whether it has read to the end.
func (l *calls) follow(p *process, c *call, id string) bool {
	d := l.dice(p.Name + c.key)
	ctx, cancel := context.WithCancel(p.Context())
	defer cancel()
	options := oneOf(l.dice(p.Name+c.key+" live"), nil, []client.AttachOption{client.AttachLive()}, []client.AttachOption{client.AttachLive()})
	answer, err := p.client.Attach(ctx, id, options...)
	if err == nil && c.stopAfter > 0 {
		p.spawn(func() {
			if world.Sleep(ctx, c.stopAfter) {
				l.stop(p, c, answer)
			}
		})
	}
	var shown shownText
	for err == nil {
		var text string
		text, err = l.readAnswer(ctx, p, answer, &shown, c.created)
		if !p.Alive() {
			return false
		}
		p.note("reads %s: %q, error %v", c.key, text, err)
		problem, _ := errors.AsType[*client.Error](err)
		switch client.CodeOf(err) {
		case "":
			l.checkText(p.Name, c, text, len(c.words)-1)
			return true
		case client.CodeCallFailed:
			return true
		case client.CodeCallCancelled:
			if !l.retry(p, c, id) {
				return true
			}
			err = nil
		case client.CodeNeedsInput:
			question, number := problem.Message, -1
			if _, _ = fmt.Sscanf(question, c.key+" question %d", &number); number < 0 || number >= len(c.words) {
				l.violate("a reader gets the handler's question", "%s read %q in %s", p.Name, question, c.key)
				return true
			}
			l.checkText(p.Name, c, text, number)
			world.Sleep(ctx, upTo(d, oneOf(d, 10*time.Millisecond, 3*time.Second)))
			if err = nil; number == c.stopAt && l.stop(p, c, answer) {
				continue
			}
			// The other window may have replied, or cancelled the call.
			p.note("replies to %s: error %v", question, answer.Reply(ctx, replyTo(question)))
		}
	}
	switch {
	case ctx.Err() != nil || errors.Is(err, client.ErrClosed):
		return false
	case !l.timeline.rolledBack(c.created, time.Now()):
		l.violate("a reader gets a call to its end", "%s in %s: %v", p.Name, c.key, err)
	}
	return true
}

// checkText compares what a reader has at the end of a turn with the output of an undisturbed call.
func (l *calls) checkText(reader string, c *call, text string, turn int) {
	if want := c.text(turn); text != want && !l.timeline.rolledBack(c.created, time.Now()) {
		l.violate("output is exact", "%s has %q, want %q", reader, strings.TrimSpace(text), strings.TrimSpace(want))
	}
}

// stop cancels a call unless a window has already done that, and reports whether it did.
func (l *calls) stop(p *process, c *call, answer *client.Answer) bool {
	l.mu.Lock()
	first := !c.stopping
	c.stopping = true
	l.mu.Unlock()
	if !first {
		return false
	}
	err := answer.Cancel(p.Context())
	p.note("cancels %s: error %v", c.key, err)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && p.Alive() {
		c.stopped = time.Now()
	}
	return true
}

// retry retries a cancelled call once, after a pause. It reports whether the reader should read on.
func (l *calls) retry(p *process, c *call, id string) bool {
	l.mu.Lock()
	first, over := c.retry && !c.retryClaimed, !c.retry || c.retried
	c.retryClaimed = true
	l.mu.Unlock()
	if over {
		return false
	}
	world.Sleep(p.Context(), upTo(l.dice(c.key+" retry"), 4*time.Second)+time.Millisecond)
	if first {
		_, err := p.client.RetryTask(p.Context(), id)
		p.note("retries %s: error %v", c.key, err)
		l.mu.Lock()
		defer l.mu.Unlock()
		c.retried = true
	}
	return true
}
