package machine

import (
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The clock of a report timeout runs while [store.Task.SilentSince] is set. A report changes no revision, so it cannot
// move DueAt. The task becomes due at the earliest time at which it may have been silent for too long, and its
// [Deadline] then either ends the attempt or sets the next such time.

// The range of a report timeout.
const (
	MinReportTimeout = time.Second
	MaxReportTimeout = 7 * 24 * time.Hour
)

// reportDelay exceeds the time for which a gateway buffers a report.
const reportDelay = 2 * time.Second

// CheckReportTimeout validates CreateTaskRequest.report_timeout_ms.
func CheckReportTimeout(ms int64, isCall bool) *wireerr.Error {
	switch {
	case ms == 0:
		return nil
	case isCall:
		return wireerr.New(wireerr.InvalidArgument, "report_timeout is only for tasks; give a call a deadline instead")
	case ms < MinReportTimeout.Milliseconds() || ms > MaxReportTimeout.Milliseconds():
		return wireerr.New(wireerr.InvalidArgument, "report_timeout is %d ms; expected 1 second to 7 days", ms)
	}
	return nil
}

// reportTimeout returns the report timeout of a task, or 0.
func reportTimeout(t *store.Task) time.Duration {
	if t.IsCall() {
		return 0
	}
	return time.Duration(t.Spec.ReportTimeoutMS) * time.Millisecond
}

// SilenceEnds returns when a task's report timeout expires, as far as the stored task shows. It is zero while
// the clock is stopped.
func SilenceEnds(t *store.Task) time.Time {
	if t.SilentSince.IsZero() {
		return time.Time{}
	}
	end := latest(t.SilentSince, t.HeartbeatAt).Add(reportTimeout(t))
	if !t.DisconnectedAt.IsZero() { // the worker's last gateway can no longer be asked, so it gets time to store a report
		return latest(end, t.DisconnectedAt.Add(reportDelay))
	}
	return end
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// ensureReportDeadline starts or stops the clock, and makes the task due when the timeout may expire. Each
// transition restarts the clock. It starts only while the worker is connected.
func (c *Change) ensureReportDeadline() {
	t := &c.Task
	if reportTimeout(t) == 0 {
		return
	}
	if c.moved() {
		t.SilentSince = time.Time{}
	}
	if t.SilentSince.IsZero() && t.State == store.TaskRunning && t.HolderGateway != "" {
		t.SilentSince = c.now
	}
	c.dueBy(SilenceEnds(t))
}

// leaveSilent follows the end of the worker's session. It clears the deadline of the report timeout, so that the task
// can become due at the end of the grace window if that is earlier. In an outage the worker cannot report, so the
// clock then stops until it has reconnected.
func (c *Change) leaveSilent(outage bool) {
	if t := &c.Task; !t.SilentSince.IsZero() {
		t.DueAt = time.Time{}
	}
	if outage {
		c.Task.SilentSince = time.Time{}
	}
}

// Silence is what a [Deadline] must know once [SilenceEnds] has passed.
type Silence struct {
	// Heard is the later of two times at the worker's gateway: the last report that it has not stored yet, and the
	// end of its last outage. Unsure reports that this gateway has not responded.
	Heard  time.Time
	Unsure bool
}

// expireSilence handles the deadline of a task whose clock runs. It reports false if the deadline is that of an absent worker.
func (c *Change) expireSilence(in Deadline) (handled bool, err error) {
	t := &c.Task
	t.SilentSince = latest(t.SilentSince, in.AcceptingSince, in.Silence.Heard)
	expired, absent := !SilenceEnds(t).After(c.now), t.HolderGateway == ""
	switch graceEnds := t.DisconnectedAt.Add(c.m.Grace); {
	case !expired && absent && !graceEnds.After(c.now):
		return false, nil
	case !expired && absent:
		t.DueAt = graceEnds
	case !expired:
		t.DueAt = time.Time{}
	case in.Silence.Unsure:
		t.DueAt = c.now.Add(reportDelay)
	default:
		return true, c.failSilent()
	}
	return true, nil
}

// failSilent fails an attempt for its report timeout.
func (c *Change) failSilent() error {
	t := &c.Task
	noteFailedWorker(t, "")
	if t.HolderGateway != "" {
		c.extra |= DoubtWorker
	}
	if t.AssignedTo != t.Creator { // the creator gets a notice anyway
		c.extra |= StopWorker
	}
	return c.endAttempt(fmt.Sprintf("its worker reported no progress for %v (report_timeout)", reportTimeout(t)))
}
