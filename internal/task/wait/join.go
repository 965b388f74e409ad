package wait

import (
	"context"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// With when_busy "join", the messages of a call are the events that it has read, followed by the queued calls
// behind it. A read changes nothing. The write that records its outcome in the journal moves the events to the
// call's list of messages and completes their calls. So each event is either read or run, and never both.

// hasRoom reports whether a call with that many messages may read a further event.
func hasRoom(count, bytes int64) bool { return count < store.MaxInputs && bytes < store.MaxInputBytes }

// ReadEvents returns the next events for a call that joins them: first those that it has recorded, and then the
// queued ones behind it.
func (s *Service) ReadEvents(ctx context.Context, call *store.Task, r *aetherv1.ReadInput) (*aetherv1.InputPage, error) {
	if !r.GetJoins() {
		return nil, wireerr.New(wireerr.NotImplemented, `the events of a trigger with when_busy "join" need a client that sets ReadInput.joins`)
	}
	// The queue comes first, because a concurrent write may move events from there to the list.
	queue, err := s.o.Store.EventsBehind(ctx, call, store.MaxInputs)
	if err != nil {
		return nil, err
	}
	page, err := s.o.Inputs.Read(ctx, call, r)
	if err != nil || len(page.GetInputs()) > 0 {
		return page, err
	}
	// A retried event enters the queue at its old place, and shifts the events that the handler has not recorded yet.
	retried := func(e store.QueuedEvent) bool { return e.Attempt > 1 }
	if int64(r.GetAfter()) > queue.Read && slices.ContainsFunc(queue.Events, retried) {
		return page, nil
	}
	var next []store.QueuedEvent
	position, bytes, room := queue.Read, queue.ReadBytes, int64(taskwire.MaxPageBytes)
	for _, e := range queue.Events {
		size := e.Size + int64(len(e.Spec.Encode()))
		if !hasRoom(position, bytes) || len(next) > 0 && size > room {
			break
		}
		if position >= int64(r.GetAfter()) { // the handler has the earlier ones, but has not recorded that yet
			next, room = append(next, e), room-size
		}
		position, bytes = position+1, bytes+e.Size
	}
	page.Inputs, err = s.messagesOf(ctx, next)
	return page, err
}

// messagesOf returns events as their reader gets them.
func (s *Service) messagesOf(ctx context.Context, events []store.QueuedEvent) (messages []*aetherv1.StoredEvent, err error) {
	ids := make([]string, len(events))
	for i, e := range events {
		ids[i] = e.ID
	}
	contents, err := s.o.Store.CallContents(ctx, ids, math.MaxInt32)
	if err != nil {
		return nil, err
	}
	for _, e := range events {
		spec := &e.Spec
		trigger := machine.WireTrigger(spec.Trigger)
		messages = append(messages, &aetherv1.StoredEvent{
			Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: spec.MediaType, Data: contents[e.ID].Payload, AtMs: e.CreatedMS,
			By: trigger.GetSource(), Trigger: trigger, CallId: e.ID,
		})
	}
	return messages, nil
}

// inputArrived reports whether a waiting call has input that its handler has not got.
func (s *Service) inputArrived(ctx context.Context, call *store.Task) (bool, error) {
	arrived, err := s.o.Inputs.Arrived(ctx, call.ID, machine.AwaitedCallbacks(call))
	if arrived || err != nil || !machine.AwaitsEvents(call) {
		return arrived, err
	}
	queue, err := s.o.Store.EventsBehind(ctx, call, 1)
	return len(queue.Events) > 0 && hasRoom(queue.Read, queue.ReadBytes), err
}

// checkEventWait rejects a wait that no event can end, because it would block the call's key for good.
func checkEventWait(call *store.Task, w *store.Wait) *wireerr.Error {
	position, forMessages := w.Callbacks[""]
	onlyEventsEndIt := forMessages && len(w.Callbacks) == 1 && w.Key == journalid.EndlessWait && machine.Joins(call)
	if onlyEventsEndIt && !hasRoom(int64(position), call.MessageBytes) {
		return wireerr.New(wireerr.CallLimit, "a call reads at most %d events, of about %d bytes together; return, and the next call gets the others", store.MaxInputs, store.MaxInputBytes)
	}
	return nil
}

// newlyRead returns the calls whose events a record adds to the messages of a call. It omits the positions that an
// earlier read has filled, as the SDKs do.
func (s *Service) newlyRead(ctx context.Context, callID string, record *aetherv1.JournalRecord) (ids []string, err error) {
	var lengths map[string]int64
	for _, entry := range record.GetEntries() {
		joined := entry.GetResult().GetJoined()
		if len(joined) == 0 || entry.GetKind() != aetherv1.JournalEntry_KIND_END {
			continue
		}
		if lengths == nil {
			lengths, err = s.o.Store.CountCallInputs(ctx, callID)
			if err != nil {
				return nil, err
			}
		}
		position, ok := journalid.MessagesPosition(entry.GetId())
		known := int(lengths[store.MessageList]) + len(ids) - position
		if !ok || known < 0 || position+len(joined) > store.MaxInputs {
			return nil, wireerr.New(wireerr.InvalidArgument, "joined does not continue the messages that the call has read")
		}
		ids = append(ids, joined[min(known, len(joined)):]...)
	}
	return ids, nil
}

// JoinedBy prepares the writes that go with a journal's record in which a call has read further events. They add the
// events to its messages, and complete the events' own calls. It returns nil if the record has no such event.
func (s *Service) JoinedBy(ctx context.Context, reader *store.Task, record *aetherv1.JournalRecord) (*store.Joined, error) {
	ids, err := s.newlyRead(ctx, reader.ID, record)
	if len(ids) == 0 {
		return nil, err
	}
	calls, err := s.o.Writer.ReadAll(ctx, ids)
	if err != nil {
		return nil, err
	}
	if len(calls) < len(ids) {
		return nil, machine.ErrNotBehind()
	}
	joined, changes, events := &store.Joined{}, make([]*machine.Change, len(ids)), make([]store.QueuedEvent, len(ids))
	for i, id := range ids {
		call := calls[id]
		if machine.ReaderOf(call) == reader.ID {
			return nil, writer.ErrBusy // an earlier try of this write has just been stored
		}
		changes[i], _, err = s.o.Writer.Decide(ctx, call, writer.Update{Input: writer.Always(machine.EventRead{Reader: reader})})
		if err != nil {
			return nil, err
		}
		joined.Calls = append(joined.Calls, s.o.Writer.PrepareWrite(changes[i]))
		events[i] = store.QueuedEvent{ID: id, Spec: call.Spec, CreatedMS: call.CreatedAt.UnixMilli()}
	}
	messages, err := s.messagesOf(ctx, events)
	for _, message := range messages {
		data, err := proto.Marshal(message)
		if err != nil {
			return nil, err
		}
		joined.Messages = append(joined.Messages, store.CallInput{Digest: []byte(message.GetCallId()), Data: data})
	}
	joined.Stored = func() {
		for i, w := range joined.Calls {
			if w.Done {
				s.o.Writer.AfterWrite(changes[i], w)
			}
		}
	}
	return joined, err
}
