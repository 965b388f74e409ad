package taskevent

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Folded is the history of a task without the detail of its streaming.
type Folded struct {
	// Events are the valid output with adjacent text joined, the questions and the
	// inputs. Repeated output is in its first place, and a repeated question in its last.
	Events []*aetherv1.StoredEvent
	// LastSeq is the last event that was folded.
	LastSeq int64
	// Bytes is the size of Events.
	Bytes int
	// Truncated reports that further events did not fit.
	Truncated bool
}

// Read returns the page of a task's events that follows a seq.
func (s *Service) Read(ctx context.Context, id string, after int64) (store.TaskEventPage, error) {
	pages, err := s.o.Store.ReadTaskEvents(ctx, []store.TaskCursor{{TaskID: id, After: after}}, pageEvents, pageBytes)
	if err != nil {
		return store.TaskEventPage{}, err
	}
	return pages[0], nil
}

// At returns the event with a seq, or the zero event.
func (s *Service) At(ctx context.Context, id string, seq int64) (store.TaskEvent, error) {
	pages, err := s.o.Store.ReadTaskEvents(ctx, []store.TaskCursor{{TaskID: id, After: seq - 1}}, 1, 1)
	if err != nil || len(pages[0].Events) == 0 {
		return store.TaskEvent{}, err
	}
	return pages[0].Events[0], nil
}

// Source returns the events of a task, which it reads page by page.
func (s *Service) Source(ctx context.Context, id string) store.EventSource {
	return func(take func(*store.TaskEvent) bool) error { return s.each(ctx, id, 0, take) }
}

// Fold folds the events of a task up to lastSeq into at most maxBytes. It omits the output of
// attempts before t.Attempt, and stops before a later attempt.
func Fold(events store.EventSource, t *store.Task, lastSeq int64, maxBytes int) (*Folded, error) {
	f := &Folded{}
	err := events(func(e *store.TaskEvent) bool {
		if e.Attempt > t.Attempt || e.Seq > lastSeq {
			return false
		}
		if e.Kind == store.EventReset {
			f.dropOutput()
		}
		keep := e.Kind == store.EventInput || Asks(e) || isOutput(e) && e.Attempt == t.Attempt
		f.Truncated = keep && !f.add(e, maxBytes)
		if !f.Truncated {
			f.LastSeq = e.Seq
		}
		return !f.Truncated
	})
	if err != nil {
		return nil, err
	}
	return f, nil
}

// dropOutput removes the output that a reset has voided.
func (f *Folded) dropOutput() {
	f.Events = slices.DeleteFunc(f.Events, func(e *aetherv1.StoredEvent) bool {
		output := e.GetKind() == aetherv1.StoredEvent_KIND_TEXT || e.GetKind() == aetherv1.StoredEvent_KIND_DATA
		if output {
			f.Bytes -= store.TaskEventOverhead + len(e.GetName()) + len(e.GetMediaType()) + len(e.GetData())
		}
		return output
	})
}

// dropQuestion removes the earlier event of a question at which its call waits again after further output.
func (f *Folded) dropQuestion(token string) {
	i := slices.IndexFunc(f.Events, func(e *aetherv1.StoredEvent) bool { return e.GetQuestionToken() == token })
	if token != "" && i >= 0 && i < len(f.Events)-1 {
		f.Events = slices.Delete(f.Events, i, i+1)
	}
}

// add inserts an event or joins it to the previous one, and reports whether it fits.
func (f *Folded) add(e *store.TaskEvent, maxBytes int) bool {
	if Asks(e) {
		f.dropQuestion(machine.TokenOf(e.Wait()))
	}
	seq := uint64(cmp.Or(e.Origin(), e.Seq))
	// Relayed events can share an origin, so an event goes after those with its seq.
	at, _ := slices.BinarySearchFunc(f.Events, seq+1, func(x *aetherv1.StoredEvent, seq uint64) int { return cmp.Compare(x.GetSeq(), seq) })
	var previous *aetherv1.StoredEvent
	if at > 0 {
		previous = f.Events[at-1]
	}
	if Asks(e) && asksAgain(previous, Wire(e)) {
		f.Events[at-1] = Wire(e)
		return true
	}
	joins := e.Kind == store.EventText && previous.GetKind() == aetherv1.StoredEvent_KIND_TEXT &&
		previous.GetName() == e.Name && previous.GetMediaType() == e.MediaType
	e.Detail.Step, e.Detail.Child = "", "" // readers do not get them
	cost := int(e.Size())
	if joins {
		cost = len(e.Data)
	}
	if f.Bytes+cost > maxBytes {
		return false
	}
	f.Bytes += cost
	if joins {
		previous.Seq, previous.Data = seq, append(previous.Data, e.Data...)
		return true
	}
	e.Data = slices.Clip(e.Data)
	w := Wire(e)
	w.Seq, w.OriginSeq = seq, 0
	f.Events = slices.Insert(f.Events, at, w)
	return true
}

// asksAgain reports whether a question repeats the previous event, in a new attempt or after a reset.
func asksAgain(previous, question *aetherv1.StoredEvent) bool {
	if token := question.GetQuestionToken(); token != "" && token == previous.GetQuestionToken() {
		return true
	}
	return previous.GetKind() == aetherv1.StoredEvent_KIND_STATUS && previous.GetAttempt() < question.GetAttempt() &&
		bytes.Equal(previous.GetData(), question.GetData())
}
