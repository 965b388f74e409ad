package orchestrator

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	budgetWindow = time.Minute
	// crowdedRetry is how long a launch waits for room among its workspace's open tasks, before it asks again.
	crowdedRetry = time.Second
	// classOfPrograms marks the hosted launches whose work no user has sent.
	classOfPrograms = int32(aetherv1.TaskClass_TASK_CLASS_BACKGROUND)
)

// Budgets limit the launches per minute. 0 means no limit.
type Budgets struct {
	// Sender applies to the launches that one identity causes, Workspace to those in one
	// workspace, and Implementation to those of one implementation in one workspace.
	Sender, Workspace, Implementation int
	// These mark the limits that no operator has set. Such a limit suits processes, so it neither defers nor counts
	// the launch of a hosted agent for the work of a program.
	SenderIsDefault, WorkspaceIsDefault, ImplementationIsDefault bool
}

// budgets returns the limits for a launch. Thousands of delayed tasks can be due at once, so they leave a fifth of each
// budget to the work for which a sender waits.
func (s *Service) budgets(delayed bool) Budgets {
	b := s.o.Budgets
	if delayed {
		b.Sender, b.Workspace, b.Implementation = b.Sender-b.Sender/5, b.Workspace-b.Workspace/5, b.Implementation-b.Implementation/5
	}
	return b
}

// budget is one limit, with the launches that it counts. An empty text matches all.
type budget struct {
	limit                                             int
	isDefault                                         bool
	workspace, implementation, creator, correlationID string
}

// ofWaiter returns the budget of a waiter's sender. A replica's creator is not that sender, so the count needs the
// index of the workspace.
func (b Budgets) ofWaiter(workspace string, w waiter) budget {
	return budget{limit: b.Sender, isDefault: b.SenderIsDefault, workspace: workspace, correlationID: w.correlationID()}
}

// ofAddress returns the budgets of an address's workspace and implementation.
func (b Budgets) ofAddress(a address.Address) []budget {
	return []budget{
		{limit: b.Workspace, isDefault: b.WorkspaceIsDefault, workspace: a.Workspace()},
		{limit: b.Implementation, isDefault: b.ImplementationIsDefault, workspace: a.Workspace(), implementation: a.Implementation()},
	}
}

// filter selects the launches that count against the budget.
func (b budget) filter(now time.Time) store.TaskFilter {
	f := store.TaskFilter{
		Implementation: b.implementation, Creator: b.creator, CorrelationID: b.correlationID,
		Modes: []store.TaskMode{store.TaskStart}, CreatedAfter: now.Add(-budgetWindow),
	}
	if b.workspace != "" {
		f.Workspaces = []string{b.workspace}
	}
	if b.isDefault {
		f.NotClasses = []int32{classOfPrograms}
	}
	return f
}

// isProgram reports whether a sender is certainly not a user.
func isProgram(sender string) bool { return sender != "" && !strings.HasPrefix(sender, "us::") }

// budgetsOf returns the budgets that limit the launch of an identity of a pattern or a host.
func (s *Service) budgetsOf(n need) []budget {
	b := s.budgets(n.delayed)
	all := append([]budget{b.ofWaiter(n.address.Workspace(), waiterOf(n.address.String(), n.sender))}, b.ofAddress(n.address)...)
	return slices.DeleteFunc(all, func(b budget) bool { return b.limit <= 0 || b.isDefault && n.hosted && isProgram(n.sender) })
}

var errBudget = errors.New("orchestrator: launch rate limit reached")

// deferral is errBudget, with the budget that has no room before a time.
type deferral struct {
	budget budget
	until  time.Time
}

func (deferral) Error() string { return errBudget.Error() }
func (deferral) Unwrap() error { return errBudget }

// checkBudgets returns a [deferral] if another launch would exceed a budget. An empty creator has no budget.
func (s *Service) checkBudgets(ctx context.Context, b Budgets, a address.Address, creator string) error {
	all := b.ofAddress(a)
	if creator != "" {
		all = slices.Insert(all, 0, budget{limit: b.Sender, creator: creator})
	}
	return s.checkAll(ctx, all...)
}

// checkHostedBudgets is checkAll for a hosted launch. Each budget covers a part of the workspace's launches, so one
// count suffices while those are within the smallest limit.
func (s *Service) checkHostedBudgets(ctx context.Context, a address.Address, budgets []budget) error {
	if err := s.launchCounts.spent(s.o.Now(), budgets...); err != nil || len(budgets) == 0 {
		return err
	}
	smallest := budget{limit: budgets[0].limit, isDefault: true, workspace: a.Workspace()}
	for _, b := range budgets {
		smallest.limit, smallest.isDefault = min(smallest.limit, b.limit), smallest.isDefault && b.isDefault
	}
	if err := s.checkAll(ctx, smallest); !errors.Is(err, errBudget) {
		return err
	}
	return s.checkAll(ctx, budgets...)
}

// checkRoomInQueue returns a [deferral] while the waiting launches of an agent's implementation crowd its workspace.
func (s *Service) checkRoomInQueue(ctx context.Context, a address.Address) error {
	crowded, err := s.o.Creation.LaunchesCrowd(ctx, a.Workspace(), strings.TrimSuffix(a.String(), a.Specifier()))
	if err != nil || !crowded {
		return err
	}
	return deferral{budget{workspace: a.Workspace(), implementation: a.Implementation()}, s.o.Now().Add(crowdedRetry)}
}
