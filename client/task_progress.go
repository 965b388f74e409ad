package client

import (
	"cmp"
	"context"
	"maps"
	"math"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// ProgressKind is the kind of work that a report describes.
type ProgressKind int32

// The kinds. TaskProgress marks the gateway's own notices about tasks.
const (
	ChatProgress = ProgressKind(aetherv1.ProgressKind_PROGRESS_KIND_CHAT)
	AppProgress  = ProgressKind(aetherv1.ProgressKind_PROGRESS_KIND_APP)
	TaskProgress = ProgressKind(aetherv1.ProgressKind_PROGRESS_KIND_TASK)
)

// Step is the current step of the work. Its numbers must not be negative.
type Step struct {
	Name, Detail, Type string
	Number, Of         int
}

// Progress is a progress report. All fields are optional; the zero value reports that
// work has started.
type Progress struct {
	// TaskID is a task that this principal works on, or empty for progress without a
	// task.
	TaskID  string
	State   string
	Summary string
	// Completion is 0 to 1. A rounding error beyond that range is removed.
	Completion float64
	Step       Step
	// Recipient restricts the report to one agent, task or user window in the workspace,
	// or to all windows of a user (us::user). Empty means the task's creator, and either its
	// [TaskSpec.Viewer] or the listeners that [Client.Report] and [TaskRun.Report] name.
	Recipient string
	// RequestID is passed on to the receivers.
	RequestID string
	Metadata  map[string]string
	Kind      ProgressKind

	// Source is the reporter. The gateway sets Source, Workspace, Time and ID on received
	// reports, and Report ignores them.
	Source, Workspace, ID string
	Time                  time.Time
	// Age is how old the report was when the gateway sent it, and Attempt is the attempt that made it. They
	// are set in [TaskInfo.LastReport] and [TaskChanged.Progress].
	Age     time.Duration
	Attempt int
}

// Progressed is the notice of a progress report, or of the gateway's update about a
// task. Agents and users receive workspace reports; every kind of principal receives
// those addressed to it.
type Progressed struct{ Progress Progress }

func (Progressed) notice() {}

// Report broadcasts a progress report to the agents and users of the workspace. With the gateway's
// auth.user_agents, only the users who may reach this client get it. It waits until the report is written; the gateway
// responds only with rejections, as [Refused] notices. Only agents,
// tasks and services report. Summary and Step.Detail are never rejected: they are
// repaired to valid UTF-8 and truncated to 16 KiB.
//
// The client keeps the newest report of each task across a lost connection, and sends it after the reconnect unless
// its attempt has ended. A receiver may then get it twice. A report without a task fails while the client reconnects.
func (c *Client) Report(ctx context.Context, p Progress) error { return c.report(ctx, 0, p) }

// ReportAttempt is [Client.Report] for one attempt of the task p.TaskID. If that attempt has ended, the report is
// rejected with CodeNotFound: at once if this client has a later attempt, and otherwise in a [Refused] notice.
// The report has the audience of [TaskRun.Report].
func (c *Client) ReportAttempt(ctx context.Context, attempt int, p Progress) error {
	if e := checkAttempt(attempt); e != nil {
		return e
	}
	switch {
	case p.TaskID == "":
		return refused(CodeInvalidArgument, "a report for an attempt needs a TaskID")
	case int32(attempt) < c.tasks.attemptOf(p.TaskID):
		return refused(CodeNotFound, "attempt %d of the task has ended", attempt)
	}
	return c.report(ctx, int32(attempt), p)
}

// report sends a report for an attempt; 0 means the current one.
func (c *Client) report(ctx context.Context, attempt int32, p Progress) error {
	completion, err := checkCompletion(p.Completion)
	if err != nil {
		return err
	}
	if p.Step.Number < 0 || p.Step.Of < 0 || p.Step.Number > math.MaxInt32 || p.Step.Of > math.MaxInt32 {
		return refused(CodeInvalidArgument, "the step numbers are negative or too large")
	}
	limit := c.payloadLimit()
	if e := cmp.Or(
		checkText("TaskID", p.TaskID, maxID), checkText("RequestID", p.RequestID, maxID), checkText("State", p.State, maxTaskText),
		checkText("Recipient", p.Recipient, maxAddress), checkMap("Metadata", p.Metadata),
	); e != nil {
		return e
	}
	p.Summary, p.Step.Detail = diagnostic.Clean(p.Summary, diagnostic.Limit(limit)), diagnostic.Clean(p.Step.Detail, diagnostic.Limit(limit))
	r := &aetherv1.ProgressReport{
		TaskId: p.TaskID, State: p.State, Completion: completion, Summary: p.Summary, Recipient: p.Recipient,
		RequestId: p.RequestID, Metadata: maps.Clone(p.Metadata), Kind: aetherv1.ProgressKind(p.Kind), Attempt: attempt,
	}
	if p.Step != (Step{}) {
		r.Step = &aetherv1.ProgressStep{
			Name: p.Step.Name, Detail: p.Step.Detail, StepType: p.Step.Type, Sequence: int32(p.Step.Number), TotalSteps: int32(p.Step.Of),
		}
	}
	if e := checkSize("the progress", proto.Size(r), limit); e != nil {
		return e
	}
	frame := reportFrame(r)
	if e := checkFrame(frame); e != nil {
		return e
	}
	kept := p.TaskID != "" && !c.serving.has(p.TaskID) // the end of a call has no notice that would drop its report
	if kept {
		c.reports.keep(r, cmp.Or(attempt, c.tasks.attemptOf(p.TaskID)))
	}
	l, err := c.connected()
	if err == nil {
		err = l.sendFrame(ctx, frame)
	}
	if kept && ctx.Err() == nil && !c.leaving() {
		return nil // the next session repeats a report that this one could not write
	}
	return err
}

func newProgress(u *aetherv1.ProgressUpdate) Progress {
	p := Progress{
		TaskID: u.GetTaskId(), State: u.GetState(), Completion: u.GetCompletion(), Summary: u.GetSummary(),
		Recipient: u.GetRecipient(), RequestID: u.GetRequestId(), Metadata: u.GetMetadata(), Kind: ProgressKind(u.GetKind()),
		Source: u.GetSource(), Workspace: u.GetWorkspace(), ID: u.GetMessageId(),
		Step: newStep(u.GetStep()),
	}
	if ms := u.GetTimestampMs(); ms != 0 {
		p.Time = time.UnixMilli(ms)
	}
	return p
}

// keptProgress converts a report that the gateway keeps for a task. It returns nil for nil.
func keptProgress(task, workspace string, e *aetherv1.TaskProgressEvent) *Progress {
	if e == nil {
		return nil
	}
	return &Progress{
		TaskID: task, Workspace: workspace, State: e.GetState(), Completion: e.GetProgress(), Summary: e.GetMessage(), Metadata: e.GetMetadata(),
		Step: newStep(e.GetStep()), Source: e.GetSource(), Attempt: int(e.GetAttempt()),
		Time: timeOfMS(e.GetAtMs()), Age: time.Duration(e.GetAgeMs()) * time.Millisecond,
	}
}

func newStep(s *aetherv1.ProgressStep) Step {
	return Step{Name: s.GetName(), Detail: s.GetDetail(), Type: s.GetStepType(), Number: int(s.GetSequence()), Of: int(s.GetTotalSteps())}
}

// connected is the current link.
func (c *Client) connected() (*link, error) {
	select {
	case <-c.done:
		return nil, c.endError()
	default:
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current == nil {
		return nil, broken("not connected")
	}
	return c.current, nil
}
