package taskevent

import (
	"cmp"
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// Journal is what a replay of a call needs from its events.
type Journal struct {
	// Output is the output since the last reset, as [store.TaskEvent.Repeated] makes it.
	Output []store.TaskEvent
	// Waits are the questions and sleeps with a key that are over, oldest first.
	Waits []EndedWait
	// Last is the last event, and LastWait the seq of the last status of a wait.
	Last     store.TaskEvent
	LastWait int64
	// Unordered reports a wait with a key that belongs to no ordered journal.
	Unordered bool

	open *EndedWait // the wait that the last status began, if it has a key
	asks bool       // that wait is a question

	standing *EndedWait // the question at which the call was last woken

	counted reports
}

// EndedWait is a question or a sleep that is over.
type EndedWait struct {
	Key string
	// Reply is nil after a sleep, and if the question expired.
	Reply *store.TaskEvent

	expiredIn int32 // the attempt in which the question expired, or 0

	showing string           // its [store.Wait.Showing]
	closing *store.TaskEvent // the reply, or the status that ended the wait
}

// Journal reads all events of a call.
func (s *Service) Journal(ctx context.Context, id string) (*Journal, error) {
	select {
	case s.restarting <- struct{}{}:
		defer func() { <-s.restarting }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	j := &Journal{}
	return j, s.each(ctx, id, 0, func(e *store.TaskEvent) bool {
		j.take(e)
		return true
	})
}

// Add continues the journal with events that are not stored yet.
func (j *Journal) Add(events []store.TaskEvent) {
	for i := range events {
		j.take(&events[i])
	}
}

func (j *Journal) take(e *store.TaskEvent) {
	previous := j.Last
	j.Last = *e
	switch {
	case isOutput(e):
		j.Output = appendRepeated(j.Output, e, previous.Seq)
		if e.ReportedTokens() != (store.Tokens{}) {
			j.counted.add(e)
		}
	case e.Kind == store.EventReset:
		j.Output, j.open = nil, nil
	case e.Kind == store.EventInput && j.open != nil && j.asks:
		j.open.Reply = new(*e)
	case e.Detail.Standing && j.standing != nil:
		j.standing.Reply, j.standing.closing = new(*e), new(*e)
		j.Waits, j.standing = append(j.Waits, *j.standing), nil
	case waits(e):
		j.open, j.asks, j.LastWait = nil, Asks(e), e.Seq
		if w := e.Wait(); w != nil && w.Key != "" {
			j.open = &EndedWait{Key: w.Key, showing: w.Showing}
			j.Unordered = j.Unordered || !w.Ordered
		}
	case e.Kind == store.EventStatus && j.open != nil:
		if !ends(e) { // only the wait's own end queues the call within the attempt
			j.end(e)
		}
		j.open = nil
	}
}

func (j *Journal) end(status *store.TaskEvent) {
	if j.open.showing != "" && j.open.Reply == nil && machine.Wakes(string(status.Data)) {
		j.standing = j.open
		return
	}
	attempt := status.Attempt
	j.open.closing = cmp.Or(j.open.Reply, new(*status))
	if j.asks && j.open.Reply == nil {
		j.open.expiredIn = attempt
	}
	// This wait replaces the expired questions that its attempt has asked again.
	j.Waits = append(withoutExpired(j.Waits, attempt, j.open.Key), *j.open)
}

// WaitsIn returns the ended waits that an attempt replays. It asks a question again that expired in an
// earlier attempt, unless the same question followed: that one's reply would move to another place.
func (j *Journal) WaitsIn(attempt int32) []EndedWait {
	return withoutExpired(slices.Clone(j.Waits), attempt, "")
}

// withoutExpired removes the questions that expired before an attempt and are the last with their key.
// It considers only those with one key, unless that is empty.
func withoutExpired(all []EndedWait, attempt int32, key string) []EndedWait {
	followed := map[string]bool{}
	for i := len(all) - 1; i >= 0 && (key == "" || !followed[key]); i-- {
		switch w := all[i]; {
		case key != "" && w.Key != key:
		case w.expiredIn != 0 && w.expiredIn < attempt && !followed[w.Key]:
			all = slices.Delete(all, i, i+1)
		default:
			followed[w.Key] = true
		}
	}
	return all
}

// appendRepeated adds output to a list as [store.TaskEvent.Repeated] makes it. It joins text to that of
// the event with the seq previous.
func appendRepeated(list []store.TaskEvent, e *store.TaskEvent, previous int64) []store.TaskEvent {
	r := e.Repeated()
	if n := len(list); n > 0 && e.Origin() == 0 && list[n-1].Origin() == previous && continues(&list[n-1], e) {
		r.Data = append(list[n-1].Data, e.Data...)
		list[n-1] = r
		return list
	}
	r.Data = slices.Clip(r.Data)
	return append(list, r)
}

// Void removes output from the journal. It returns the numbered events that tell readers so: a reset
// and the remaining output. It returns nil if no output is void.
func (s *Service) Void(j *Journal, void func(*store.EventDetail) bool) []store.TaskEvent {
	return s.void(j, func(e store.TaskEvent) bool { return void(&e.Detail) })
}

// VoidText is [Service.Void] for the main text of some steps.
func (s *Service) VoidText(j *Journal, steps []string) []store.TaskEvent {
	steps = slices.Sorted(slices.Values(steps))
	return s.void(j, func(e store.TaskEvent) bool {
		_, named := slices.BinarySearch(steps, e.Detail.Step)
		return named && e.Kind == store.EventText && e.Name == ""
	})
}

// VoidReplaced is [Service.Void] for the versions of a joined server's artifacts that later ones have replaced.
func (s *Service) VoidReplaced(j *Journal) []store.TaskEvent {
	output := make([]*aetherv1.StoredEvent, len(j.Output))
	for i := range j.Output {
		output[i] = Wire(&j.Output[i])
	}
	replaced := map[int64]bool{} // by origin
	for i := range transcript.Replaced(output) {
		replaced[j.Output[i].Origin()] = true
	}
	return s.void(j, func(e store.TaskEvent) bool { return replaced[e.Origin()] })
}

func (s *Service) void(j *Journal, isVoid func(store.TaskEvent) bool) (events []store.TaskEvent) {
	before := len(j.Output)
	j.Output = slices.DeleteFunc(j.Output, isVoid)
	if len(j.Output) == before {
		return nil
	}
	last := &j.Last
	events = append([]store.TaskEvent{{Kind: store.EventReset, At: s.o.Now()}}, j.Output...)
	for i := range events {
		events[i].Follow(last)
		last = &events[i]
	}
	return events
}

// Restore returns the numbered events that append voided output again: the wanted events between the last two
// resets that have any.
func (s *Service) Restore(ctx context.Context, j *Journal, wanted func(store.TaskEvent) bool) (events []store.TaskEvent, err error) {
	var afterReset bool
	err = s.each(ctx, j.Last.TaskID, 0, func(e *store.TaskEvent) bool {
		afterReset = afterReset || e.Kind == store.EventReset
		if isOutput(e) && wanted(*e) {
			if afterReset {
				events, afterReset = nil, false
			}
			events = appendRepeated(events, e, e.Seq-1)
		}
		return true
	})
	last := &j.Last
	for i := range events {
		events[i].Follow(last)
		last = &events[i]
		last.Detail.Origin = last.Seq // it has a new place
	}
	return events, err
}

// Kept returns the output that the next attempt of a resumable call keeps: that of the successful steps
// and of the children, and other output that precedes such output or a wait. The handler writes the rest
// again, so the new attempt may write something else there.
func (j *Journal) Kept(steps []store.CallStep) []store.TaskEvent {
	succeeded, end := Succeeded(steps), j.LastWait
	kept := slices.DeleteFunc(j.Output, func(e store.TaskEvent) bool { return e.Detail.Step != "" && !succeeded[e.Detail.Step] })
	own := func(e *store.TaskEvent) bool { return cmp.Or(e.Detail.Step, e.Detail.Child) == "" }
	for i := range kept {
		if !own(&kept[i]) {
			end = max(end, kept[i].Origin())
		}
	}
	return slices.DeleteFunc(kept, func(e store.TaskEvent) bool { return own(&e) && e.Origin() > end })
}

// Succeeded returns the names of the steps that have not failed.
func Succeeded(steps []store.CallStep) map[string]bool {
	names := make(map[string]bool, len(steps))
	for i := range steps {
		names[steps[i].Name] = !steps[i].Failed
	}
	return names
}

// Size returns the sum of the sizes of events.
func Size(events []store.TaskEvent) (n int64) {
	for i := range events {
		n += events[i].Size()
	}
	return n
}
