package taskevent

import (
	"bytes"
	"cmp"
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// maxJoined bounds the text that one repeated event joins.
	maxJoined = 64 << 10
	// maxRestarting bounds the calls of [Service.Turns] that read output concurrently; further ones wait.
	maxRestarting = 2
)

// Turns is the state of a call's conversation, derived from its events.
type Turns struct {
	// Question is the status of the question that is open, or was open when the call ended; else nil.
	Question *store.TaskEvent
	// Reply is the reply to the last question; nil if that has none.
	Reply *store.TaskEvent
	// Output is the valid output of the finished turns, as [store.TaskEvent.Repeated] makes it.
	Output []store.TaskEvent

	asked   bool              // a question was read
	waiting bool              // the previous event is the status of a wait
	running []store.TaskEvent // the output since the last wait
}

// Turns returns the Question and the Output of a call's current attempt. It reads no earlier attempt,
// and stops at the output of the unfinished turn.
func (s *Service) Turns(ctx context.Context, id string) (*Turns, error) {
	transitions, err := s.o.Store.LastTransitions(ctx, id)
	if err != nil {
		return nil, err
	}
	var reset, wait int64
	for i := range transitions {
		if e := &transitions[i]; e.Kind == store.EventReset {
			reset = e.Seq
		} else if waits(e) {
			wait = max(wait, e.Seq)
		}
	}
	t := &Turns{}
	if reset == 0 && wait == 0 {
		return t, nil
	}
	select {
	case s.restarting <- struct{}{}:
		defer func() { <-s.restarting }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	return t, s.each(ctx, id, reset, func(e *store.TaskEvent) bool {
		if isOutput(e) && cmp.Or(e.Origin(), e.Seq) > wait {
			t.Question = nil
			return false
		}
		t.follow(e)
		t.collect(e)
		return true
	})
}

// Reply returns [Turns.Reply], and usually reads only the end of the history.
func (s *Service) Reply(ctx context.Context, id string) (*store.TaskEvent, error) {
	last, ok, err := s.o.Store.LastTaskEvent(ctx, id, store.EventInput)
	if !ok {
		return nil, err
	}
	t := &Turns{}
	follow := func(e *store.TaskEvent) bool {
		t.follow(e)
		return true
	}
	err = s.each(ctx, id, last.Seq-2, follow)
	if err == nil && t.Reply == nil && !t.asked {
		t = &Turns{} // the last input is an interjection
		err = s.each(ctx, id, 0, follow)
	}
	return t.Reply, err
}

// CountReplies returns the number of replies that a call has got.
func (s *Service) CountReplies(ctx context.Context, id string) (replies int, err error) {
	last, ok, err := s.o.Store.LastTaskEvent(ctx, id, store.EventInput)
	if !ok {
		return 0, err
	}
	t := &Turns{}
	err = s.each(ctx, id, 0, func(e *store.TaskEvent) bool {
		t.follow(e)
		if t.Reply == e {
			replies++
		}
		return e.Seq < last.Seq
	})
	return replies, err
}

// each calls take for every event after a seq, until take returns false.
func (s *Service) each(ctx context.Context, id string, after int64, take func(*store.TaskEvent) bool) error {
	for more := true; more; {
		page, err := s.Read(ctx, id, after)
		if err != nil {
			return err
		}
		for i := range page.Events {
			after = page.Events[i].Seq
			if !take(&page.Events[i]) {
				return nil
			}
		}
		more = page.More
	}
	return nil
}

// follow tracks the question and the reply. Only an input that directly follows a wait is a reply.
func (t *Turns) follow(e *store.TaskEvent) {
	switch {
	case Asks(e):
		t.Question, t.Reply, t.asked = e, nil, true
	case e.Kind == store.EventInput && t.waiting:
		t.Question, t.Reply = nil, e
	case e.Kind == store.EventStatus && !ends(e):
		t.Question = nil
	}
	t.waiting = waits(e)
}

// collect tracks the output. A wait finishes a turn.
func (t *Turns) collect(e *store.TaskEvent) {
	switch {
	case e.Kind == store.EventReset:
		t.Output, t.running = nil, nil
	case waits(e):
		t.Output, t.running = append(t.Output, t.running...), nil
	case !isOutput(e), isConnectorState(e):
	case e.Origin() != 0:
		t.Output = append(t.Output, e.Repeated())
	default:
		t.running = appendRepeated(t.running, e, e.Seq-1)
	}
}

func continues(a, b *store.TaskEvent) bool {
	return a.Kind == store.EventText && b.Kind == store.EventText && a.Name == b.Name && a.MediaType == b.MediaType &&
		a.Detail.Step == b.Detail.Step && a.Detail.Child == b.Detail.Child && len(a.Data)+len(b.Data) <= maxJoined
}

// isConnectorState reports whether an event records which messages the connector of an A2A server
// has sent. Connectors trust the last such event, so a repeated one would make them send a reply twice.
func isConnectorState(e *store.TaskEvent) bool {
	return e.MediaType == "application/vnd.aether.a2a+json" && bytes.HasPrefix(e.Data, []byte(`{"link":`))
}

// Reserve applies the limits to output that a new attempt repeats. The errors are those of [Service.Append].
func (s *Service) Reserve(ctx context.Context, t *store.Task, output []store.TaskEvent) error {
	if len(output) == 0 {
		return nil
	}
	last, err := s.Last(ctx, t.ID)
	if err != nil {
		return err
	}
	n := Size(output)
	if err := fits(last.Bytes + n - t.Replay.Repeated); err != nil {
		return err
	}
	return s.checkQuota(ctx, t, &last, n)
}
