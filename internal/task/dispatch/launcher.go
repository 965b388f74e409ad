package dispatch

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Launcher knows the implementations that can be launched, and decides when to create a launch.
// Its methods without a context must not block.
type Launcher interface {
	// Implementation returns the entry that is registered for a workspace, or nil.
	// Implementations returns all entries. The caller must not modify them.
	Implementation(workspace, name string) *store.Implementation
	Implementations() []store.Implementation
	// CheckOverrides rejects launch parameters that are not overridable.
	CheckOverrides(workspace, implementation string, overrides map[string]string) error
	// LaunchFor creates a separate launch for the target of a queued task, unless a launch is
	// active or a budget or the cooldown forbids it.
	LaunchFor(ctx context.Context, t store.Task) error
	// CheckBacklog launches an identity if it has unread messages. It is called when a session
	// of the identity has ended, or its launch has failed.
	CheckBacklog(identity string)
	// Supervised reports whether a launcher runs the replicas of an address, which then gets no other
	// launches. failure is the launcher's latest one, or empty.
	Supervised(address string) (failure string, ok bool)
	// Request asks for a process for an offline identity or a pool without workers, if a launcher or a host serves it.
	// delayed means that the work is a task with a start time.
	Request(address, sender string, delayed bool)
	// Suspected reports whether a hosted launch is active, and its agent still has the work of its suspicion.
	Suspected(ctx context.Context, launch *store.Task) (bool, error)
	// WhyOffline returns why a supervised or hosted address has no worker yet, or "" if it is neither.
	WhyOffline(ctx context.Context, address string) (string, error)
	// Crowded returns the reason of an identity whose pattern's launchers have no room, or else "".
	Crowded(identity string) string
}

// noLauncher is the Launcher of a dispatcher without on-demand launch.
type noLauncher struct{}

func (noLauncher) Implementation(_, _ string) *store.Implementation   { return nil }
func (noLauncher) Implementations() []store.Implementation            { return nil }
func (noLauncher) LaunchFor(context.Context, store.Task) error        { return nil }
func (noLauncher) Supervised(string) (string, bool)                   { return "", false }
func (noLauncher) Request(_, _ string, _ bool)                        {}
func (noLauncher) WhyOffline(context.Context, string) (string, error) { return "", nil }
func (noLauncher) Crowded(string) string                              { return "" }
func (noLauncher) CheckBacklog(string)                                {}

func (noLauncher) Suspected(context.Context, *store.Task) (bool, error) { return false, nil }

func (noLauncher) CheckOverrides(_, _ string, _ map[string]string) error {
	return errors.New("this task launches no worker")
}

// SetLauncher enables on-demand launch. It is not in [Options], because a launcher needs the service for
// its own construction.
func (d *Dispatcher) SetLauncher(l Launcher) { d.currentLauncher.Store(&l) }

// Launcher returns the current launcher. It is never nil.
func (d *Dispatcher) Launcher() Launcher { return *d.currentLauncher.Load() }

func (d *Dispatcher) launchable(workspace, implementation string) bool {
	return d.Launcher().Implementation(workspace, implementation) != nil
}

// hosted reports whether hosts run the target of a task.
func (d *Dispatcher) hosted(t *store.Task) bool {
	entry := d.Launcher().Implementation(t.Workspace, t.Implementation)
	return entry != nil && entry.Hosted && t.Mode == store.TaskTargeted
}

// isHostedAgent reports whether a host has connected a worker. It has come for its own work, and not for its pool's.
func (d *Dispatcher) isHostedAgent(w *Worker) bool {
	entry := d.Launcher().Implementation(w.Principal.Workspace, w.Implementation)
	return entry != nil && entry.Hosted && w.Token.Task != "" && w.Principal.Kind != acl.Task
}

// registered reports whether the registry has an entry that launches a worker for a task. Hosts run no pools.
func (d *Dispatcher) registered(t *store.Task) bool {
	entry := d.Launcher().Implementation(t.Workspace, t.Implementation)
	return entry != nil && (!entry.Hosted || t.Mode != store.TaskPool)
}

// supervised reports whether a launcher runs the workers of a task.
func (d *Dispatcher) supervised(t *store.Task) bool {
	_, ok := d.Launcher().Supervised(machine.QueueAddress(t))
	return ok
}

// CanLaunchFor reports whether an orchestrator or a launcher can start a worker for a task.
func (d *Dispatcher) CanLaunchFor(t *store.Task) bool {
	return d.registered(t) || d.supervised(t)
}

// BeginsAsLaunch reports whether a new task must itself launch its offline target.
func (d *Dispatcher) BeginsAsLaunch(t *store.Task) bool {
	return t.Mode == store.TaskTargeted && d.launchable(t.Workspace, t.Implementation) && d.presenceOf(t.Target) == machine.Offline &&
		!d.launchesSeparately(t) && !d.supervised(t) && !d.restricted(t)
}

// Unserved reports whether an identity or a pool certainly has neither a worker nor a launcher. For a pool, it
// may ask the other gateways.
func (d *Dispatcher) Unserved(ctx context.Context, a address.Address) bool {
	if a.Prefix() != address.PrefixTaskBroadcast && d.presenceOf(a.String()) != machine.Offline {
		return false
	}
	if _, supervised := d.Launcher().Supervised(a.String()); supervised || a.Prefix() != address.PrefixTaskBroadcast {
		return !supervised
	}
	need := demand{Queue: store.CallQueue{Pool: store.Pool{Workspace: a.Workspace(), Implementation: a.Implementation()}}}
	if d.localOccupancy(need, false).Online {
		return false
	}
	o := d.occupancyOf(ctx, need)
	return !o.Online && !o.partial
}
