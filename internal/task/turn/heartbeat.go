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

// heartbeats buffers the last sign of life and the last report of each task until the store has them.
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
	if h.by == nil {
		h.by = map[string]store.TaskBeat{}
	}
	h.by[b.ID] = b
	h.bytes += len(b.Report) - len(earlier.Report)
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
		if current := h.by[b.ID]; current.At.Equal(b.At) && bytes.Equal(current.Report, b.Report) {
			delete(h.by, b.ID)
			h.bytes -= len(b.Report)
		}
	}
}

// Beat records that a task's worker is alive. It does not block. Each tick writes at most one
// heartbeat per task.
func (s *Service) Beat(task string) { s.heartbeats.add(store.TaskBeat{ID: task, At: s.o.Now()}) }

// Report is [Service.Beat] for a valid report on an owned task. Unless the report is private, it also becomes
// the task's last report, and reaches the task's followers.
func (s *Service) Report(p *aetherv1.ProgressReport, o Ownership) {
	now := s.o.Now()
	encoded := taskevent.EncodeProgress(p, o.Worker, o.Attempt, now)
	s.heartbeats.add(store.TaskBeat{ID: p.GetTaskId(), At: now, Report: encoded})
	if encoded != nil {
		s.o.Notices.Reported(p.GetTaskId(), o.Workspace, encoded)
	}
}

// BufferedBeat returns the time of a task's heartbeat that is not stored yet, or zero.
func (s *Service) BufferedBeat(task string) time.Time {
	s.heartbeats.mu.Lock()
	defer s.heartbeats.mu.Unlock()
	return s.heartbeats.by[task].At
}

// WriteHeartbeats stores the buffered heartbeats. After a failure it keeps them for the next call, because a
// worker that hangs sends no other.
func (s *Service) WriteHeartbeats(ctx context.Context) {
	for beats := range slices.Chunk(s.heartbeats.all(), beatsPerWrite) {
		if err := s.o.Store.BeatTasks(ctx, beats); err != nil {
			s.o.Errors.LogFailure("writing task heartbeats failed", err)
			return
		}
		s.heartbeats.remove(beats)
	}
}

// Ownership describes a task to the session of its worker.
type Ownership struct {
	Worker, Workspace string
	// Caller is the root caller of a call, and "" for any other task.
	Caller  string
	Attempt int32
}

// Owned describes a task that is assigned to an identity. ok is false if the task does not exist, has ended
// or has another worker. It is called for progress reports, so it also marks an assigned task as running.
func (s *Service) Owned(ctx context.Context, task, identity string) (o Ownership, ok bool, err error) {
	if task == "" || len(task) > taskwire.MaxID {
		return o, false, nil
	}
	t, found, err := s.o.Store.Task(ctx, task)
	if err != nil || !found || !machine.AssignedTo(&t, identity) {
		return o, false, err
	}
	if t.State == store.TaskAssigned && t.Launch == "" {
		_, err := s.o.Writer.Change(ctx, task, machine.Progress{Identity: identity})
		s.o.Errors.LogFailure("marking a task as running failed", err)
	}
	o = Ownership{Worker: identity, Workspace: t.Workspace, Attempt: t.Attempt}
	if t.IsCall() {
		o.Caller = cmp.Or(t.RootCaller, t.Creator)
	}
	return o, true, nil
}
