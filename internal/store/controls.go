package store

import (
	"context"
	"errors"
	"slices"
	"time"
)

// MaxAgentControls bounds the controls of all workspaces, because each gateway keeps them in memory.
const MaxAgentControls = 4096

// AllWorkspaces is the workspace of a control that covers an implementation in every workspace. No workspace has this name.
const AllWorkspaces = "*"

// ErrHeldBack rejects the assignment of a call or task whose agent is paused or at a limit.
var ErrHeldBack = errors.New("store: the call's agent is paused or at its limit")

// AgentControl is an operator's pause and limits for calls, and optionally for the other tasks.
type AgentControl struct {
	Pool
	// Target is an identity. If it is empty, the control covers the calls to the pool and to each of its agents.
	Target      string
	Paused      bool
	PauseReason string
	// Running limits the calls that have a worker, and PerCaller those of each root caller; 0 is no limit.
	Running, PerCaller int32
	// PausesTasks extends the pause to the tasks that are not calls. LimitsTasks makes them share the limits with
	// the calls; a task's customer counts as its root caller.
	PausesTasks, LimitsTasks bool
	// TokensPerCall and TokensPerCallerDay are budgets of model tokens; 0 is none. See [Budget].
	TokensPerCall, TokensPerCallerDay int64
	UpdatedBy                         string
	UpdatedMS                         int64
}

// RunningCall is a call that has a worker. If IsTask is set, it is another task, and RootCaller is its customer.
type RunningCall struct {
	ID, RootID, RootCaller, Workspace, Target string
	IsTask                                    bool
}

// Pool returns the workspace and the implementation of a task's workers, also for a targeted task.
func (t *Task) Pool() Pool { return Pool{t.Workspace, t.Implementation} }

// Everywhere returns the pool that stands for p's implementation in all workspaces.
func (p Pool) Everywhere() Pool { return Pool{AllWorkspaces, p.Implementation} }

// Covers reports whether the control applies to the calls of its implementation with this [Task.Target].
func (c *AgentControl) Covers(target string) bool { return c.Target == "" || c.Target == target }

// For returns the pause and the limits that apply to calls, or else those that apply to the other tasks.
func (c AgentControl) For(calls bool) AgentControl {
	if !calls && !c.PausesTasks {
		c.Paused = false
	}
	if !calls && !c.LimitsTasks {
		c.Running, c.PerCaller = 0, 0
	}
	return c
}

// Counts reports whether running work counts against the control's limits.
func (c *AgentControl) Counts(call RunningCall) bool {
	inWorkspace := c.Workspace == AllWorkspaces || c.Workspace == call.Workspace
	return inWorkspace && c.Covers(call.Target) && (!call.IsTask || c.LimitsTasks)
}

// HoldsBack reports whether the control can keep a queued call from running.
func (c AgentControl) HoldsBack() bool { return c.Paused || c.Running > 0 || c.PerCaller > 0 }

// HasBudget reports whether the control limits model tokens.
func (c AgentControl) HasBudget() bool { return c.TokensPerCall > 0 || c.TokensPerCallerDay > 0 }

// Blockers returns the calls that fill a limit for a root caller, or nil if that caller has room. The
// exempt calls do not count.
func (c *AgentControl) Blockers(rootCaller string, running []RunningCall, exempt []string) []RunningCall {
	var all, own []RunningCall
	for _, call := range running {
		if c.Counts(call) && !slices.Contains(exempt, call.ID) {
			all = append(all, call)
			if call.RootCaller == rootCaller {
				own = append(own, call)
			}
		}
	}
	switch {
	case c.PerCaller > 0 && len(own) >= int(c.PerCaller):
		return own
	case c.Running > 0 && len(all) >= int(c.Running):
		return all
	}
	return nil
}

// Admission makes the assignment of a call or task depend on the controls of its agent. The store checks and
// stores such assignments one at a time, so that a limit holds across gateways.
type Admission struct {
	// Exempt are the ids of running calls that do not count, because they wait for this one.
	Exempt []string
}

// AgentControls stores the controls. A change signals [SubjectControls].
type AgentControls interface {
	// AgentControls returns all controls, by workspace, implementation and target.
	AgentControls(ctx context.Context) ([]AgentControl, error)
	// ChangeAgentControl passes the stored control, or an empty one, to change, and stores the result. It deletes
	// a control that neither pauses nor limits. It returns [ErrFull] beyond [MaxAgentControls].
	ChangeAgentControl(ctx context.Context, pool Pool, target string, change func(*AgentControl)) (AgentControl, error)
	// HeldBackUntil returns when a pause or a limit of a task's queue last ended or changed, or zero. [Tasks.ExpireTasks]
	// forgets that time after the retention of tasks.
	HeldBackUntil(ctx context.Context, t *Task) (time.Time, error)
	// RunningCalls returns the calls and tasks of a pool and of its agents that have a worker, and do not wait. Its
	// cost grows with the running tasks of all pools. The pool may be of [AllWorkspaces].
	RunningCalls(ctx context.Context, pool Pool) ([]RunningCall, error)
}
