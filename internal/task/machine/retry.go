package machine

import (
	"cmp"
	"math"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a retry policy.
const (
	// MaxAttempts is the highest max_attempts of a policy.
	MaxAttempts = 100
	// maxDelay bounds the time between two attempts.
	maxDelay = 7 * 24 * time.Hour
	// maxSchedule bounds the number of delays in a schedule.
	maxSchedule = MaxAttempts
	maxCodes    = 64
	// maxRetryAfter bounds the delay that a worker can name, as for a message.
	maxRetryAfter = time.Hour

	// defaultInitialDelay and defaultMaxDelay apply if a policy leaves them unset.
	defaultInitialDelay = time.Second
	defaultMaxDelay     = time.Minute
)

// PolicyOf validates and converts a policy, which may be nil. It also returns the number of
// attempts.
func PolicyOf(p *aetherv1.RetryPolicy) (*store.RetryPolicy, int32, *wireerr.Error) {
	if p == nil {
		return nil, 1, nil
	}
	bad := func(format string, args ...any) (*store.RetryPolicy, int32, *wireerr.Error) {
		return nil, 0, wireerr.New(wireerr.InvalidArgument, "retry_policy: "+format, args...)
	}
	switch n := p.GetMaxAttempts(); {
	case n < 0 || n > MaxAttempts:
		return bad("max_attempts must be 0 to %d", MaxAttempts)
	case aetherv1.BackoffStrategy_name[int32(p.GetBackoff())] == "":
		return bad("backoff %d is unknown", p.GetBackoff())
	case p.GetInitialDelayMs() < 0 || p.GetInitialDelayMs() > maxDelay.Milliseconds(),
		p.GetMaxDelayMs() < 0 || p.GetMaxDelayMs() > maxDelay.Milliseconds():
		return bad("a delay must be 0 to %d ms", maxDelay.Milliseconds())
	case math.IsNaN(p.GetJitterFactor()) || p.GetJitterFactor() < 0 || p.GetJitterFactor() > 1:
		return bad("jitter_factor must be 0 to 1")
	case len(p.GetScheduleMs()) > maxSchedule || len(p.GetRetryableStatusCodes()) > maxCodes:
		return bad("schedule_ms may have %d entries, retryable_status_codes %d", maxSchedule, maxCodes)
	case p.GetBackoff() == aetherv1.BackoffStrategy_BACKOFF_STRATEGY_EXPLICIT_SCHEDULE && len(p.GetScheduleMs()) == 0:
		return bad("schedule_ms is empty")
	}
	for _, ms := range p.GetScheduleMs() {
		if ms < 0 || ms > maxDelay.Milliseconds() {
			return bad("a delay of schedule_ms must be 0 to %d", maxDelay.Milliseconds())
		}
	}
	return &store.RetryPolicy{
		Backoff: int32(p.GetBackoff()), InitialMS: p.GetInitialDelayMs(), MaxMS: p.GetMaxDelayMs(), Jitter: p.GetJitterFactor(),
		ScheduleMS: p.GetScheduleMs(), Codes: p.GetRetryableStatusCodes(), Honor: p.GetHonorRetryAfter(),
	}, max(p.GetMaxAttempts(), 1), nil
}

// RetryDelay returns the backoff after a failed attempt, counted from 1. draw is a random number in
// [0, 1). A nil policy acts as the zero value.
func RetryDelay(r *store.RetryPolicy, attempt int32, draw float64) time.Duration {
	if r == nil {
		r = &store.RetryPolicy{}
	}
	first, longest := r.InitialMS, r.MaxMS
	if first == 0 {
		first = defaultInitialDelay.Milliseconds()
	}
	if longest == 0 {
		longest = max(defaultMaxDelay.Milliseconds(), first)
	}
	attempt = max(attempt, 1)
	delay := float64(first)
	switch aetherv1.BackoffStrategy(r.Backoff) {
	case aetherv1.BackoffStrategy_BACKOFF_STRATEGY_FIXED:
	case aetherv1.BackoffStrategy_BACKOFF_STRATEGY_EXPLICIT_SCHEDULE:
		if n := len(r.ScheduleMS); n > 0 { // the last delay repeats
			delay = float64(r.ScheduleMS[min(int(attempt), n)-1])
			longest = maxDelay.Milliseconds()
		}
	default:
		delay *= math.Exp2(float64(min(attempt-1, 40)))
	}
	delay = min(delay, float64(longest), float64(maxDelay.Milliseconds()))
	delay *= 1 - r.Jitter*draw
	return time.Duration(delay) * time.Millisecond
}

// failAttempt is endAttempt, after which a task prefers another worker. A call does not, because its version
// decides its preference.
func (c *Change) failAttempt(why string) error {
	if !c.Task.IsCall() {
		noteFailedWorker(&c.Task, notSilent)
	}
	return c.endAttempt(why)
}

// endAttempt ends a failed attempt. If attempts remain, it queues the next one after the policy's
// backoff. Otherwise the task fails. The task of an agent's timers always gets another attempt.
func (c *Change) endAttempt(why string) error {
	t := &c.Task
	if t.IsTimer() {
		t.MaxAttempts = max(t.MaxAttempts, t.Attempt+1)
	}
	if t.Attempt >= t.MaxAttempts {
		c.OutOfAttempts = true
		return c.move(Fail, why)
	}
	backoff := RetryDelay(t.Spec.Retry, t.Attempt, c.m.Random())
	if err := c.move(NextAttempt, why); err != nil {
		return err
	}
	if backoff > 0 {
		t.DueAt = c.now.Add(backoff)
	}
	return nil
}

// failAttemptAfter is failAttempt with a delay that replaces the policy's if it is positive.
func (c *Change) failAttemptAfter(why string, delayMS int64) error {
	err := c.failAttempt(why)
	if delayMS > 0 && c.Task.State == store.TaskQueued {
		c.Task.DueAt = c.now.Add(time.Duration(min(delayMS, maxRetryAfter.Milliseconds())) * time.Millisecond)
	}
	return err
}

// RestartsCall reports whether the change begins a new attempt of a call. Before it is stored,
// [Change.AskAgain] or [Change.FailRestart] may apply.
func (c *Change) RestartsCall() bool { return c.Task.IsCall() && c.Task.Attempt != c.Before.Attempt }

// AskAgain makes the new attempt of a call wait at the question that the call was at, so that no
// handler runs. The turn rises, so that it fences a reply as the question's new id does.
func (c *Change) AskAgain(question *store.TaskEvent) {
	t, w := &c.Task, cmp.Or(question.Wait(), c.Before.Wait.Clone())
	t.State, t.Reason, t.ResumeTo = store.TaskState(question.Name), string(question.Data), store.TaskQueued
	if w == nil {
		w = &store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_INPUT)}
		if t.State == store.TaskWaitingAuthority {
			w.Reason = int32(aetherv1.WaitReason_WAIT_REASON_AUTHORITY)
		}
	}
	w.TimeoutMS, w.Token = timeoutAt(w.Timeout, c.now), ""
	if w.Unseen {
		HoldTimeout(w, c.now)
	}
	c.setWait(w)
	releaseGate(t)
	t.Turn++
	markStarted(t, c.now)
}

// FailRestart makes the change fail an open call instead of beginning its next attempt.
func (c *Change) FailRestart(cause error) error {
	why, operations := c.Task.Reason+"; the call cannot be retried: "+cause.Error(), c.Task.Operations
	c.Task = *c.Before
	c.Task.Operations = operations
	return c.endInstead(Fail, why)
}
