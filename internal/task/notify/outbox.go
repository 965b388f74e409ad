package notify

import (
	"context"
	"fmt"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Emit publishes a message in the name of its source, and does not block. done gets nil once the log has the
// message, or the error.
type Emit func(to address.Address, e *envelope.Envelope, done func(*wireerr.Error))

// endsPerSweep is the number of ends that one sweep repeats.
const endsPerSweep = 500

// settledEnds buffers the ends that need no further try, until a tick deletes them from the store.
type settledEnds struct {
	mu   sync.Mutex
	ends []store.TaskEnd // at most maxNotified; a sweep repeats further ones
}

func (b *settledEnds) add(end store.TaskEnd) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.ends) < maxNotified {
		b.ends = append(b.ends, store.TaskEnd{TaskID: end.TaskID, Attempt: end.Attempt})
	}
}

func (b *settledEnds) take() (ends []store.TaskEnd) {
	b.mu.Lock()
	defer b.mu.Unlock()
	ends, b.ends = b.ends, nil
	return ends
}

// AnnounceEnd sends the message and the completion event of a task that has just ended, if its creator asked for
// them. A sweep repeats them until the log has confirmed them. It does not block.
func (s *Service) AnnounceEnd(t *store.Task, result taskevent.Result) {
	if s.o.Emit != nil && machine.AnnouncesEnd(t) {
		s.sendEnd(t, t.End(), result, func(err error) { s.o.Errors.LogFailure("the message about a task's end is delayed", err) })
	}
}

// SendEndTo sends the message about a task's end to a creator that may have asked for it only after that end. It does
// nothing for a task that is open or lacks notify. No sweep repeats this message, so SendEndTo waits for the log.
func (s *Service) SendEndTo(ctx context.Context, t *store.Task, creator string) *wireerr.Error {
	if !t.State.Over() || !machine.AnnouncesEnd(t) {
		return nil
	}
	stored, err := taskevent.StoredResult(ctx, s.o.Store, t, t.End())
	if err != nil {
		return s.o.Errors.StoreError(err)
	}
	messages := s.endMessages(t, &t.Spec, t.End(), stored, []string{creator})
	if len(messages) == 0 {
		return nil
	}
	to, err := address.Parse(creator)
	if err != nil {
		return wireerr.New(wireerr.InvalidArgument, "notify: %v", err)
	}
	result := make(chan *wireerr.Error, 1)
	s.emit(to, messages[0], func(rejected *wireerr.Error) { result <- rejected })
	defer permit.Yield(ctx)()
	select {
	case rejected := <-result:
		return rejected
	case <-ctx.Done():
		return wireerr.New(wireerr.Unavailable, "the log has not confirmed the message about the end of the task %s", t.ID)
	}
}

// emit is [Emit] for a message about an end. If the log has no room for the task's result, the creator gets the end
// with that cause instead, because it may wait for the end to make room.
func (s *Service) emit(to address.Address, m outgoing, done func(*wireerr.Error)) {
	s.o.Emit(to, m.Envelope, func(rejected *wireerr.Error) {
		if m.withoutResult != nil && rejected != nil && (rejected.Code == wireerr.QuotaExceeded || rejected.Code == wireerr.PayloadTooLarge) {
			go s.o.Emit(to, m.withoutResult(rejected), done) // this callback must not call the router
			return
		}
		done(rejected)
	})
}

// sendEnd publishes the messages of an end. The end is settled once each is stored or rejected for good. delayed gets
// the temporary errors.
func (s *Service) sendEnd(t *store.Task, end store.TaskEnd, result taskevent.Result, delayed func(error)) {
	messages := s.messagesOf(t, end, result)
	if len(messages) == 0 {
		s.settled.add(end)
		return
	}
	settle := afterAll(len(messages), func() { s.settled.add(end) })
	drop := func(err error) {
		s.o.Errors.LogFailure("the message about a task's end is dropped", fmt.Errorf("task %s: %w", end.TaskID, err))
		settle()
	}
	for _, e := range messages {
		to, err := address.Parse(e.Topic)
		if err != nil {
			drop(err)
			continue
		}
		s.emit(to, e, func(rejected *wireerr.Error) {
			switch {
			case rejected == nil:
				settle()
			case rejected.Code == wireerr.PermissionDenied, rejected.Code == wireerr.InvalidArgument, rejected.Code == wireerr.PayloadTooLarge:
				drop(rejected)
			default:
				delayed(fmt.Errorf("task %s: %w", end.TaskID, rejected))
			}
		})
	}
}

// repeatEnds sends the messages of the ends that are still in the store.
func (s *Service) repeatEnds(ctx context.Context) error {
	if s.o.Emit == nil {
		return nil
	}
	ends, err := s.o.Store.ClaimTaskEnds(ctx, s.o.Now(), renotifyAfter, endsPerSweep)
	if err != nil || len(ends) == 0 {
		return err
	}
	ids, byTask := make([]string, len(ends)), map[string][]store.TaskEnd{}
	for i, end := range ends {
		ids[i], byTask[end.TaskID] = end.TaskID, append(byTask[end.TaskID], end)
	}
	tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids, OldestFirst: true}, store.TaskPage{}, len(ids))
	for i := range tasks {
		for _, end := range byTask[tasks[i].ID] {
			result, err := taskevent.StoredResult(ctx, s.o.Store, &tasks[i], end)
			if err != nil {
				return err
			}
			s.sendEnd(&tasks[i], end, result, func(error) {}) // only the first try is logged
		}
	}
	return err
}

// DeleteSettledEnds removes the settled ends from the store. After a failure, it keeps them for the next call.
func (s *Service) DeleteSettledEnds(ctx context.Context) {
	ends := s.settled.take()
	if len(ends) == 0 {
		return
	}
	err := s.o.Store.DeleteTaskEnds(ctx, ends)
	if err != nil {
		s.o.Errors.LogFailure("recording the messages about the ends of tasks failed", err)
		for _, end := range ends {
			s.settled.add(end)
		}
	}
}
