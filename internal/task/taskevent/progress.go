package taskevent

import (
	"hash/crc32"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
)

// MaxProgress bounds an encoded progress report, in bytes. A larger one loses its metadata, and its texts are cut.
const MaxProgress = 8 << 10

// EncodeProgress returns a valid report as followers get it and as [store.Task.LastReport] keeps it.
func EncodeProgress(p *aetherv1.ProgressReport, source string, attempt int32, at time.Time) []byte {
	e := &aetherv1.TaskProgressEvent{
		State: p.GetState(), Progress: p.GetCompletion(), Message: diagnostic.Clean(p.GetSummary(), MaxProgress/2), Metadata: p.GetMetadata(),
		AtMs: at.UnixMilli(), Attempt: attempt, Source: source,
	}
	if step := p.GetStep(); step != nil {
		const maxName = 256
		e.Step = &aetherv1.ProgressStep{
			Name: diagnostic.Clean(step.GetName(), maxName), StepType: diagnostic.Clean(step.GetStepType(), maxName),
			Detail: diagnostic.Clean(step.GetDetail(), MaxProgress/8), Sequence: step.GetSequence(), TotalSteps: step.GetTotalSteps(),
		}
	}
	if proto.Size(e) > MaxProgress {
		e.Metadata = nil
	}
	encoded, err := proto.Marshal(e)
	if err != nil {
		return nil
	}
	return encoded
}

// DecodeProgress returns the report that [EncodeProgress] has encoded, with its age at a time. It is nil if there is none.
func DecodeProgress(encoded []byte, now time.Time) *aetherv1.TaskProgressEvent {
	if len(encoded) == 0 {
		return nil
	}
	e := &aetherv1.TaskProgressEvent{}
	if proto.Unmarshal(encoded, e) != nil {
		return nil
	}
	e.AgeMs = max(now.UnixMilli()-e.GetAtMs(), 0)
	return e
}

// progressMark tells reports apart, also within one millisecond.
type progressMark struct {
	atMS       int64
	completion float64
	checksum   uint32
}

func markOf(p *aetherv1.TaskProgressEvent) progressMark {
	return progressMark{p.GetAtMs(), p.GetProgress(), crc32.ChecksumIEEE([]byte(p.GetState() + p.GetMessage()))}
}

// Progress sends a worker's report to the task's followers on this gateway, unless they have seen
// the task end.
func (s *Service) Progress(id, workspace string, p *aetherv1.TaskProgressEvent) {
	fs := &s.followers
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for f := range fs.tasks[id] {
		// The poll may have sent it already.
		if last := f.reported[id]; !f.known[id].state.Over() && p.GetAtMs() >= last.atMS && markOf(p) != last {
			f.sendProgress(id, workspace, p)
		}
	}
}

// catchUpProgress sends the stored report of a task to the followers that have missed it.
func (fs *followers) catchUpProgress(t *store.Task, now time.Time) {
	p := DecodeProgress(t.LastReport, now)
	if p == nil {
		return
	}
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for f := range fs.tasks[t.ID] {
		if !f.known[t.ID].state.Over() && p.GetAtMs() > f.reported[t.ID].atMS {
			f.sendProgress(t.ID, t.Workspace, p)
		}
	}
}

func (f *follower) sendProgress(id, workspace string, p *aetherv1.TaskProgressEvent) {
	f.reported[id] = markOf(p)
	f.send(&aetherv1.TaskEvent{
		TaskId: id, EmittedAtUnixMs: p.GetAtMs(), Workspace: workspace, SubscriptionId: f.id, Event: &aetherv1.TaskEvent_Progress{Progress: p},
	})
}
