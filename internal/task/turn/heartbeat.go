package turn

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// heartbeats buffers the last sign of life and the last reports of each task until the store has them.
type heartbeats struct {
	mu    sync.Mutex
	by    map[string]store.TaskBeat // at most maxHeartbeats; further ones are dropped, because they repeat
	bytes int                       // of the reports; beyond maxReportBytes, a report counts only as a heartbeat
}

const (
	maxHeartbeats  = 100_000
	maxReportBytes = 32 << 20
	// beatsPerWrite keeps a write short, so that a backlog shrinks even if a tick cannot write all of it.
	beatsPerWrite = 2000
)

func (h *heartbeats) add(b store.TaskBeat) {
	h.mu.Lock()
	defer h.mu.Unlock()
	earlier, known := h.by[b.ID]
	if !known && len(h.by) >= maxHeartbeats {
		return
	}
	if b.Report == nil || h.bytes+len(b.Report)-len(earlier.Report) > maxReportBytes {
		b.Report = earlier.Report
	}
	if b.Private == nil || h.bytes+len(b.Private)-len(earlier.Private) > maxReportBytes {
		b.Private, b.Recipient = earlier.Private, earlier.Recipient
	}
	if h.by == nil {
		h.by = map[string]store.TaskBeat{}
	}
	h.by[b.ID] = b
	h.bytes += len(b.Report) + len(b.Private) - len(earlier.Report) - len(earlier.Private)
}

func (h *heartbeats) of(task string) store.TaskBeat {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.by[task]
}

func (h *heartbeats) all() []store.TaskBeat {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Collect(maps.Values(h.by))
}

// remove forgets stored heartbeats, except for those that a later one has replaced.
func (h *heartbeats) remove(stored []store.TaskBeat) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, b := range stored {
		if current := h.by[b.ID]; current.At.Equal(b.At) && bytes.Equal(current.Report, b.Report) && bytes.Equal(current.Private, b.Private) {
			delete(h.by, b.ID)
			h.bytes -= len(b.Report) + len(b.Private)
		}
	}
}

// Beat records that a task's worker is alive. It does not block. Each tick writes at most one
// heartbeat per task.
func (s *Service) Beat(task string) { s.heartbeats.add(store.TaskBeat{ID: task, At: s.o.Now()}) }

// Report is [Service.Beat] for a valid report on an owned task. A report with a recipient also becomes the task's
// private report. Any other becomes its last report, and reaches the task's followers.
func (s *Service) Report(p *aetherv1.ProgressReport, o Ownership) {
	now := s.o.Now()
	encoded := taskevent.EncodeProgress(p, o.Worker, o.Attempt, now)
	if to := p.GetRecipient(); to != "" {
		s.heartbeats.add(store.TaskBeat{ID: p.GetTaskId(), At: now, Private: encoded, Recipient: machine.StoredRecipient(to)})
		return
	}
	s.heartbeats.add(store.TaskBeat{ID: p.GetTaskId(), At: now, Report: encoded})
	if encoded != nil {
		s.o.Notices.Reported(p.GetTaskId(), o.Workspace, encoded)
	}
}

// BufferedBeat returns the time of a task's heartbeat that is not stored yet, or zero.
func (s *Service) BufferedBeat(task string) time.Time { return s.heartbeats.of(task).At }

// WriteHeartbeats stores the buffered heartbeats. After a failure it keeps them for the next call, because a
// worker that hangs sends no other.
func (s *Service) WriteHeartbeats(ctx context.Context) {
	for beats := range slices.Chunk(s.heartbeats.all(), beatsPerWrite) {
		err := s.o.Store.BeatTasks(ctx, beats)
		if err != nil {
			s.o.Errors.LogFailure("writing task heartbeats failed", err)
			return
		}
		s.heartbeats.remove(beats)
	}
}

// writeLastReport stores a task's buffered report before its result, so that a reader of the result does not get an
// older one. After a failure, the next tick stores the report.
func (s *Service) writeLastReport(ctx context.Context, task string) {
	beat := s.heartbeats.of(task)
	if beat.Report == nil && beat.Private == nil {
		return
	}
	beats := []store.TaskBeat{beat}
	if err := s.o.Store.BeatTasks(ctx, beats); err != nil {
		s.o.Errors.LogFailure("writing a task's last report failed", err)
		return
	}
	s.heartbeats.remove(beats)
}

// Ownership describes a task to the session of its worker.
type Ownership struct {
	Worker, Workspace, Creator string
	// OtherCreators is that of [store.Task].
	OtherCreators string
	// Viewer is a user id, or empty.
	Viewer string
	// Caller is the root caller of a call, and "" for any other task.
	Caller  string
	Attempt int32
}

// Owned describes a task that is assigned to an identity. ok is false if the task does not exist, has ended,
// has another worker, or has left the attempt, unless that is 0. It is called for progress reports, so it
// also marks an assigned task as running.
func (s *Service) Owned(ctx context.Context, task, identity string, attempt int32) (o Ownership, ok bool, err error) {
	if task == "" || len(task) > taskwire.MaxID {
		return o, false, nil
	}
	t, found, err := s.o.Store.Task(ctx, task)
	if err != nil || !found || !machine.AssignedTo(&t, identity) || !machine.InAttempt(&t, attempt) {
		return o, false, err
	}
	if t.State == store.TaskAssigned && t.Launch == "" {
		_, err := s.o.Writer.Change(ctx, task, machine.Progress{Identity: identity, Attempt: attempt})
		s.o.Errors.LogFailure("marking a task as running failed", err)
	}
	return ownershipOf(&t, identity), true, nil
}

// Running is [Service.Owned] for a task that a worker of this gateway is known to run. It does not block. If ok is
// false, only Owned can decide.
func (s *Service) Running(task, identity string, attempt int32) (o Ownership, ok bool) {
	t := s.o.Dispatcher.Running(task)
	if t == nil || !machine.AssignedTo(t, identity) || attempt != 0 && attempt != t.Attempt {
		return o, false
	}
	return ownershipOf(t, identity), true
}

func ownershipOf(t *store.Task, worker string) Ownership {
	o := Ownership{Worker: worker, Workspace: t.Workspace, Creator: t.Creator, OtherCreators: t.OtherCreators, Viewer: t.Spec.Viewer, Attempt: t.Attempt}
	if t.IsCall() {
		o.Caller = cmp.Or(t.RootCaller, t.Creator)
	}
	return o
}
