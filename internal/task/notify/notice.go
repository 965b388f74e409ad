package notify

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// noticeOf builds the progress update that reports a task's state.
func (s *Service) noticeOf(t *store.Task, recipient string) *aetherv1.ProgressUpdate {
	completion := 0.0
	if t.State == store.TaskCompleted {
		completion = 1
	}
	u := &aetherv1.ProgressUpdate{
		Source: cmp.Or(t.AssignedTo, t.Target, t.Creator), TaskId: t.ID, State: string(t.State), Completion: completion,
		Summary:     diagnostic.Clean(machine.PublicReason(t), diagnostic.Limit(s.o.MaxPayload())),
		TimestampMs: t.ChangedAt.UnixMilli(), Workspace: t.Workspace, Recipient: recipient, Kind: aetherv1.ProgressKind_PROGRESS_KIND_TASK,
		// The id identifies a repeated notice as a duplicate.
		MessageId: t.ID + "-" + strconv.FormatInt(t.Rev, 10),
		Metadata:  map[string]string{"status": string(t.State), "task_type": t.Type, "attempt": strconv.Itoa(int(t.Attempt)), "started_at_ms": "0"},
	}
	if !t.StartedAt.IsZero() {
		u.Metadata["started_at_ms"] = strconv.FormatInt(t.StartedAt.UnixMilli(), 10)
	}
	return u
}

// NotifyCreator sends a task's state to its creators and its viewer. before may be nil. A sweep repeats a
// notice that the log does not confirm.
func (s *Service) NotifyCreator(before, after *store.Task) {
	id, rev, recipients := after.ID, after.Rev, recipientsOf(after)
	stored := afterAll(len(recipients), func() { s.notified.add(id, rev) })
	for _, recipient := range recipients {
		u := s.noticeOf(after, recipient)
		if after.AssignedTo == "" && before != nil {
			u.Source = cmp.Or(before.AssignedTo, u.Source)
		}
		if len(u.MessageId) > maxMessageID {
			u.MessageId = ""
		}
		err := s.o.Notify(u, stored)
		s.o.Errors.LogFailure("notifying a task's creator failed", err)
	}
}

// recipientsOf returns who gets the notices of a task's states. It names no window twice.
func recipientsOf(t *store.Task) []string {
	creators := creatorsOf(t)
	switch viewer := t.Spec.Viewer; {
	case viewer == "":
		return creators
	case strings.HasPrefix(t.Creator, machine.OwnerOfUser(viewer)):
		return []string{"us::" + viewer}
	default:
		return append(creators, "us::"+viewer)
	}
}

func creatorsOf(t *store.Task) []string {
	return append([]string{t.Creator}, strings.Fields(t.OtherCreators)...)
}

// NotifyRepeater sends the state of a task that runs or has ended to one creator, which has repeated the task's request.
// It reports whether the task has such a state.
func (s *Service) NotifyRepeater(t *store.Task, creator string) bool {
	hasNews := t.State == store.TaskRunning || t.State.Over()
	if hasNews {
		s.sendStop(s.noticeOf(t, creator))
	}
	return hasNews
}

// afterAll returns a function whose nth call runs then. It is safe for concurrent use.
func afterAll(n int, then func()) func() {
	var calls atomic.Int64
	return func() {
		if calls.Add(1) == int64(n) {
			then()
		}
	}
}

// renotify repeats a notice that may have been lost. If the task's current state has no notice,
// it only marks the task as notified.
func (s *Service) renotify(t *store.Task) {
	if !machine.Notifiable(t) {
		s.notified.add(t.ID, t.Rev)
		return
	}
	s.NotifyCreator(nil, t)
}

// NotifiedRev returns the revision up to which the creator needs no further notice, once a change is stored. A
// change that needs no notice counts as notified, unless an earlier notice is still pending.
func (s *Service) NotifiedRev(c *machine.Change) int64 {
	t := c.Before
	if !c.Effects().Has(machine.NotifyCreator) && (t.NotifiedRev >= t.Rev || s.notified.rev(t.ID) >= t.Rev) {
		return t.Rev + 1
	}
	return t.NotifiedRev
}

const maxMessageID = 64

// notifiedRevs buffers the revisions whose notices the log has confirmed, until a tick records
// them in the store.
type notifiedRevs struct {
	mu      sync.Mutex
	revs    map[string]int64 // by task id; at most maxNotified, and a sweep repeats further notices
	writing map[string]int64 // the revisions that are being recorded
}

const maxNotified = 100_000

func (t *notifiedRevs) add(id string, rev int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.revs == nil {
		t.revs = map[string]int64{}
	}
	if len(t.revs) < maxNotified {
		t.revs[id] = max(t.revs[id], rev)
	}
}

// rev returns a task's buffered revision, or 0.
func (t *notifiedRevs) rev(id string) int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return max(t.revs[id], t.writing[id])
}

func (t *notifiedRevs) take() map[string]int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.writing, t.revs = t.revs, nil
	return t.writing
}

// written ends the write that take began.
func (t *notifiedRevs) written() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.writing = nil
}

// WriteNotified stores which notices the log has confirmed. After a failure, it keeps them for the next call.
func (s *Service) WriteNotified(ctx context.Context) {
	revs := s.notified.take()
	if len(revs) == 0 {
		return
	}
	defer s.notified.written()
	if err := s.o.Store.MarkNotified(ctx, revs); err != nil {
		s.o.Errors.LogFailure("recording creator notifications failed", err)
		for id, rev := range revs {
			s.notified.add(id, rev)
		}
	}
}

const (
	// renotifyAfter is the delay before an unconfirmed notice to a creator is repeated.
	renotifyAfter = 15 * time.Second
	// renotifyPage is the number of notices that one run repeats.
	renotifyPage = 200
)

// RenotifyAll repeats the notices to creators, and the messages about ends, that the log has not confirmed.
func (s *Service) RenotifyAll(ctx context.Context) error {
	unnotified, err := s.o.Store.UnnotifiedTasks(ctx, s.o.Now().Add(-renotifyAfter), renotifyPage)
	for i := range unnotified {
		s.renotify(&unnotified[i])
	}
	return errors.Join(err, s.repeatEnds(ctx))
}
