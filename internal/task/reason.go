package task

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A queued call's reason is not stored. The gateway derives it when a client reads the call.

const (
	// explainTimeout bounds the lookups for the reasons of one request, and maxExplained their number.
	// Beyond these, a reason has only what this gateway knows.
	explainTimeout = time.Second
	maxExplained   = 32
)

// queueAddress returns the address to which a call went.
func queueAddress(t *store.Task) string {
	if t.Mode == store.TaskPool {
		return poolAddress(t)
	}
	return t.Target
}

// queueReason returns why a call has not started, or "" if it is not a queued call. It does not block.
func (s *Service) queueReason(t *store.Task) string {
	switch {
	case !t.IsCall() || Status(t.State) != aetherv1.TaskStatus_TASK_STATUS_QUEUED:
		return ""
	case t.State != store.TaskQueued:
		return "its worker has not begun it yet"
	case t.Blocked():
		return "its conversation is busy"
	case !assignable(t):
		return "it waits for its next attempt"
	}
	return cmp.Or(s.describeWorkers(t, s.localOccupancy(demandOf(t), false)), "it waits for a worker of "+queueAddress(t))
}

// describeWorkers returns the reason that the workers of a queued call give. It returns "" if one of them
// has a free slot or may have one.
func (s *Service) describeWorkers(t *store.Task, o occupancy) string {
	switch to := queueAddress(t); {
	case o.Free || o.partial:
		return ""
	case o.Fitting:
		return to + " is busy"
	case o.Serving:
		return "it needs a resumable handler, and " + to + " has none"
	case o.Online:
		return to + " is online, but serves no calls"
	case s.launchable(t.Workspace, t.Implementation), s.supervised(t):
		return to + " is launching"
	default:
		return to + " is offline"
	}
}

// explainer looks up the reasons of the calls that one request reads.
type explainer struct {
	s       *Service
	until   time.Time
	reasons map[demand]string
	// operator reports that the reader may see the output of a replica that has failed.
	operator bool
}

func (s *Service) explainer(operator bool) *explainer { return &explainer{s: s, operator: operator} }

// Explain is [Service.Info] with a queue reason from the store and the other gateways.
func (s *Service) Explain(ctx context.Context, t *store.Task) *aetherv1.TaskInfo {
	return s.explainer(false).info(ctx, t)
}

func (e *explainer) info(ctx context.Context, t *store.Task) *aetherv1.TaskInfo {
	info := e.s.Info(t)
	if e.operator {
		info.Error = t.Reason
	}
	if !t.IsCall() || !assignable(t) {
		return info
	}
	if e.reasons == nil {
		e.reasons, e.until = map[demand]string{}, time.Now().Add(explainTimeout)
	}
	d := demandOf(t)
	if _, known := e.reasons[d]; !known && len(e.reasons) < maxExplained {
		ctx, cancel := context.WithDeadline(ctx, e.until)
		defer cancel()
		e.reasons[d], _ = e.s.lookUpReason(ctx, t) // the read succeeds without it
	}
	info.QueueReason = cmp.Or(e.reasons[d], info.GetQueueReason())
	if failure, _ := e.s.launcher().Supervised(queueAddress(t)); failure != "" {
		if !e.operator {
			failure = machine.Cause(failure)
		}
		info.QueueReason += "; a replica failed: " + failure
	}
	return info
}

// lookUpReason returns the reason of an assignable call, or "" with an error.
func (s *Service) lookUpReason(ctx context.Context, t *store.Task) (string, error) {
	o, to := s.occupancyOf(ctx, demandOf(t)), queueAddress(t)
	switch {
	case o.Fitting && !o.Working:
		if stuck, _ := s.findDeadlock(ctx, t); stuck != nil {
			return fmt.Sprintf("%s is busy with calls that wait in a cycle: %s", to, strings.Join(cycleOf(stuck[0]), " -> ")), nil
		}
	case o.Online || o.partial, s.supervised(t):
	case s.launchable(t.Workspace, t.Implementation):
		launches, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: to, Active: true}, store.TaskPage{}, 1)
		switch {
		case err != nil:
			return "", err
		case len(launches) == 0:
			return to + " is offline, and its launch has not begun", nil
		case launches[0].Reason != "":
			return to + " is launching: " + launches[0].Reason, nil
		}
	default:
		if known, err := s.o.Store.KnownWorker(ctx, identitiesFor(t)); err != nil {
			return "", err
		} else if !known {
			return to + " is unknown: it is not registered, and no such worker has connected", nil
		}
	}
	return s.describeWorkers(t, o), nil
}

// identitiesFor returns the target of a call, or the prefixes of its pool's workers.
func identitiesFor(t *store.Task) (identities []string) {
	if t.Mode != store.TaskPool {
		return []string{t.Target}
	}
	for _, p := range []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask} {
		identities = append(identities, fmt.Sprintf("%s::%s::%s::", p, t.Workspace, t.Implementation))
	}
	return identities
}
