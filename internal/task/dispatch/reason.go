package dispatch

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The reason of a queued call or task is not stored. The gateway derives it when a client reads that.

const (
	// explainTimeout bounds the lookups for the reasons of one request, and maxExplained their number.
	// Beyond these, a reason has only what this gateway knows.
	explainTimeout = time.Second
	maxExplained   = 32
)

const (
	isUnknown = " is unknown: it is not registered, and no such worker has connected"
	notBegun  = "its worker has not begun it yet"
)

// TargetUnknown reports whether a reason from [Explainer.Reason] says that nothing has the call's address.
func TargetUnknown(t *store.Task, reason string) bool {
	return reason == machine.QueueAddress(t)+isUnknown
}

// hasReason reports whether a task waits for a worker. A launch stores its reason instead.
func hasReason(t *store.Task) bool {
	if t.IsCall() {
		return t.State == store.TaskQueued || t.State == store.TaskAssigned || t.State == store.TaskStarting
	}
	hasQueue := t.Launch == "" && (t.Mode == store.TaskPool || t.Mode == store.TaskTargeted)
	return hasQueue && (t.State == store.TaskQueued || t.State == store.TaskAssigned)
}

// Reason returns why a call or a task has not started or does not continue, or "" if it does not
// wait for a worker or for room in the storage quota. It does not block.
func (d *Dispatcher) Reason(t *store.Task) string {
	switch {
	case !hasReason(t):
		return d.reasonWithoutQueue(t)
	case t.State != store.TaskQueued:
		return notBegun
	case t.Delayed():
		return machine.StartText(t)
	case d.paused(t):
		return d.o.Controls.Reason(t)
	case d.o.Machine.AwaitsMembership(t):
		return "it waits until its user signs in to the workspace again"
	case t.Blocked():
		return "its conversation is busy"
	case machine.AwaitsBudget(t):
		return t.Reason
	case machine.AwaitsLingering(t):
		return "it waits for the steps that were running when it was stopped"
	case !assignable(t):
		return "it waits for its next attempt"
	case !t.IsCall() && t.Suspect():
		return "it has lost several workers in a row, and waits for one that has room and runs no other such task"
	case !t.IsCall():
		return "it waits for a worker of " + machine.QueueAddress(t) + " that has room and has not rejected it"
	}
	return cmp.Or(d.describeWorkers(t, d.localOccupancy(demandOf(t), false)), "it waits for a worker of "+machine.QueueAddress(t))
}

// reasonWithoutQueue returns the reason of a task that waits, but not in a worker's queue.
func (d *Dispatcher) reasonWithoutQueue(t *store.Task) string {
	switch {
	case t.IsCall():
		return d.o.RoomWaits.Reason(t)
	case machine.IsReplica(t):
	case t.State == store.TaskQueued && d.paused(t):
		return d.o.Controls.Reason(t)
	case t.State == store.TaskRunning && !t.DisconnectedAt.IsZero():
		return "its worker is offline, and the attempt fails unless it returns"
	case t.State == store.TaskAssigned && t.Mode == store.TaskSelf:
		return notBegun
	case t.State == store.TaskQueued && t.Launch != "" && !d.launchable(t.Workspace, t.Implementation) && t.Reason != unregistered(t):
		return unregistered(t) // explainQueuedLaunches stores it only while other implementations are registered
	}
	return ""
}

func unregistered(t *store.Task) string {
	return "implementation " + t.Implementation + " is no longer registered"
}

// describeWorkers returns the reason that the workers of a queued call give. It returns "" if one of them
// has a free slot or may have one, and the call has no limit.
func (d *Dispatcher) describeWorkers(t *store.Task, o occupancy) string {
	switch to := machine.QueueAddress(t); {
	case o.Free && t.Suspect():
		return "it has lost several workers in a row, and waits for one that runs no other such call"
	case o.Free || o.partial:
		return d.o.Controls.Reason(t)
	case o.Fitting:
		return to + " is busy"
	case o.Silent:
		return to + " is online, but does not respond"
	case o.Newest > 0:
		return fmt.Sprintf("it has version %d, which no handler of %s takes", t.Replay.Version, to)
	case o.Serving && needsOf(t).Journal:
		return "it needs a resumable handler, and " + to + " has none whose SDK reads its journal"
	case o.Serving:
		return "it needs a resumable handler, and " + to + " has none"
	case o.Tools: // servePool passes at most assignPage calls that no worker takes
		return to + " serves only tool calls, which wait while it is busy or other calls are queued ahead of them"
	case o.Online:
		return to + " is online, but serves no calls"
	case d.CanLaunchFor(t):
		return cmp.Or(d.Launcher().Crowded(to), to+" is launching")
	default:
		return to + " is offline"
	}
}

// Explainer looks up the reasons of the calls that one request reads. It is not safe for concurrent use.
type Explainer struct {
	d         *Dispatcher
	until     time.Time
	reasons   map[demand]string
	admitted  admittedCalls
	rooms     map[store.CallQueue]*control.Room // of tasks that are not calls
	processes map[string]string                 // the client instances of holders, by session
	// Operator reports that the reader may see the output of a replica that has failed.
	Operator bool
}

// Explainer returns an explainer for one request.
func (d *Dispatcher) Explainer(operator bool) *Explainer { return &Explainer{d: d, Operator: operator} }

// Reason is [Dispatcher.Reason] with what the store and the other gateways know.
func (e *Explainer) Reason(ctx context.Context, t *store.Task) string {
	if e.taskIsAtLimit(ctx, t) {
		return e.d.o.Controls.Reason(t)
	}
	if !mayBeInherited(t) && (!hasReason(t) || !assignable(t) && !t.Blocked() || e.d.paused(t)) {
		return e.d.Reason(t)
	}
	e.beginLookups()
	if mayBeInherited(t) {
		return e.inheritedReason(ctx, t)
	}
	if t.Blocked() {
		return e.blockedReason(ctx, t)
	}
	need := demandOf(t)
	if _, known := e.reasons[need]; !known && len(e.reasons) < maxExplained {
		ctx, cancel := context.WithDeadline(ctx, e.until)
		defer cancel()
		e.reasons[need], _ = e.d.lookUpReason(ctx, t) // the read succeeds without it
	}
	reason := cmp.Or(e.reasons[need], e.d.Reason(t))
	if failure, _ := e.d.Launcher().Supervised(machine.QueueAddress(t)); failure != "" {
		if !e.Operator {
			failure = machine.Cause(failure)
		}
		reason += "; a replica failed: " + failure
	}
	return reason
}

// beginLookups starts the request's explainTimeout, unless that is running.
func (e *Explainer) beginLookups() {
	if e.reasons == nil {
		e.reasons, e.admitted, e.until = map[demand]string{}, admittedCalls{}, time.Now().Add(explainTimeout)
		e.processes, e.rooms = map[string]string{}, map[store.CallQueue]*control.Room{}
	}
}

// taskIsAtLimit reports whether a full limit holds back a task that is not a call.
func (e *Explainer) taskIsAtLimit(ctx context.Context, t *store.Task) bool {
	if t.IsCall() || !assignable(t) || !e.d.restricted(t) || e.d.paused(t) {
		return false
	}
	e.beginLookups()
	room, known := e.rooms[t.Queue()]
	if !known && len(e.rooms) < maxExplained {
		ctx, cancel := context.WithDeadline(ctx, e.until)
		defer cancel()
		room, _ = e.d.o.Controls.Room(ctx, t.Queue(), false) // the read succeeds without it
		e.rooms[t.Queue()] = room
	}
	return room != nil && room.HoldsBack(t)
}

// mayBeInherited reports whether a task's connected holder may be another process than the one that began it.
func mayBeInherited(t *store.Task) bool {
	return t.State == store.TaskRunning && !t.IsCall() && t.Mode != store.TaskStart && !machine.IsReplica(t) &&
		t.HolderInstance != "" && t.HolderGateway != "" && t.DisconnectedAt.IsZero()
}

// inheritedReason asks the holder's gateway, because the row names only the process that has claimed the task.
func (e *Explainer) inheritedReason(ctx context.Context, t *store.Task) string {
	if _, known := e.processes[t.HolderSession]; !known && len(e.processes) < maxExplained {
		ctx, cancel := context.WithDeadline(ctx, e.until)
		defer cancel()
		response, _ := e.d.o.Peers.Call(ctx, t.HolderGateway, kindProcess, []byte(t.ID)) // the read succeeds without it
		e.processes[t.HolderSession] = string(response)
	}
	if process := e.processes[t.HolderSession]; process != "" && process != t.HolderInstance {
		return "a new process of its worker has inherited it, and has not claimed it yet"
	}
	return ""
}

func (d *Dispatcher) handleProcess(_ context.Context, id []byte) []byte {
	if w, _ := d.workers.holderOf(string(id)); w != nil {
		return []byte(w.Instance)
	}
	return nil
}

// blockedReason names the exclusive call for which a call waits, so that its caller can stop that one.
func (e *Explainer) blockedReason(ctx context.Context, t *store.Task) string {
	reason := e.d.Reason(t)
	if _, known := e.admitted[t.Thread()]; !known && len(e.admitted) >= maxExplained {
		return reason
	}
	ctx, cancel := context.WithDeadline(ctx, e.until)
	defer cancel()
	ahead, _ := e.d.exclusiveBefore(ctx, t, e.admitted) // the read succeeds without it
	if ahead != "" {
		reason += " with the exclusive call " + ahead
	}
	return reason
}

// lookUpReason returns the reason of an assignable call or task. It returns "" with an error, or if it adds
// nothing to [Dispatcher.Reason].
func (d *Dispatcher) lookUpReason(ctx context.Context, t *store.Task) (string, error) {
	o, to := d.occupancyOf(ctx, demandOf(t)), machine.QueueAddress(t)
	switch {
	case !t.IsCall() && (o.Online || o.partial):
		return "", nil
	case !t.IsCall() && !d.supervised(t) && (t.Mode == store.TaskPool || !d.launchable(t.Workspace, t.Implementation)):
		return to + " is offline", nil // an orchestrator launches a pool only for calls
	case o.Fitting && !o.Working:
		if stuck, _ := d.findDeadlock(ctx, t); stuck != nil {
			return fmt.Sprintf("%s is busy with calls that wait in a cycle: %s", to, strings.Join(cycleOf(stuck[0]), " -> ")), nil
		}
	case o.Online || o.partial:
	case d.supervised(t), d.hosted(t):
		return d.Launcher().WhyOffline(ctx, to)
	case d.registered(t):
		launches, err := d.o.Store.Tasks(ctx, store.TaskFilter{Launch: to, Active: true}, store.TaskPage{}, 1)
		switch {
		case err != nil:
			return "", err
		case len(launches) == 0:
			return to + " is offline, and its launch has not begun", nil
		case launches[0].Reason != "":
			return to + " is launching: " + launches[0].Reason, nil
		}
	default:
		if known, err := d.o.Store.KnownWorker(ctx, IdentitiesOf(t.Queue())); err != nil {
			return "", err
		} else if !known {
			return to + isUnknown, nil
		}
	}
	return d.describeWorkers(t, o), nil
}

// IdentitiesOf returns the target of a queue, or the prefixes of its pool's workers.
func IdentitiesOf(q store.CallQueue) (identities []string) {
	if q.Target != "" {
		return []string{q.Target}
	}
	for _, kind := range []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask} {
		identities = append(identities, identityPrefix(kind, q.Pool))
	}
	return identities
}

func identityPrefix(kind address.Prefix, pool store.Pool) string {
	return fmt.Sprintf("%s::%s::%s::", kind, pool.Workspace, pool.Implementation)
}
