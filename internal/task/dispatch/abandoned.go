package dispatch

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// absences has the launchers that were offline in the latest round of [Dispatcher.endAbandoned], which alone uses it.
type absences struct {
	since     map[string]time.Time // by identity
	checkedAt time.Time
}

// endAbandoned ends the replicas of the launchers and hosts that have been offline for the grace window, during which
// this gateway accepted connections. Their processes may have outlived the launcher, as a container can, and must
// not keep a valid token.
func (d *Dispatcher) endAbandoned(ctx context.Context) error {
	before, now := d.absences, d.o.Now()
	d.absences = absences{map[string]time.Time{}, now}
	acceptingSince, ok := d.accepting()
	if !ok {
		return nil
	}
	if now.Sub(before.checkedAt) > suspendedAfter || acceptingSince.After(before.checkedAt) {
		before.since = nil // a launcher may have been online meanwhile, or unable to connect
	}
	launchers, err := d.o.Store.Launchers(ctx, machine.TypeReplica)
	if err != nil {
		return err
	}
	var gone []string
	for _, launcher := range launchers {
		if launcher == "" || d.presenceOf(launcher) != machine.Offline {
			continue
		}
		since, known := before.since[launcher]
		if !known {
			since = now
		}
		d.absences.since[launcher] = since
		if known && now.Sub(since) >= d.o.Machine.Grace {
			gone = append(gone, launcher)
		}
	}
	if len(gone) == 0 {
		return nil
	}
	return d.eachReplica(ctx, func(t *store.Task) {
		// The launcher may return while thousands of its replicas are ended.
		if launcher := machine.LauncherOf(t); slices.Contains(gone, launcher) && d.presenceOf(launcher) == machine.Offline {
			d.o.LogFailure("ending an abandoned replica failed", d.EndReplica(ctx, t, "its launcher disconnected and did not reconnect"))
		}
	})
}

// eachReplica calls f for the replicas that have not ended.
func (d *Dispatcher) eachReplica(ctx context.Context, f func(*store.Task)) error {
	for _, prefix := range []string{"ag::", "tu::", "ta::"} {
		for page, more := (store.TaskPage{}), true; more; {
			replicas, err := d.o.Store.Tasks(ctx, store.TaskFilter{Launch: prefix, Type: machine.TypeReplica, Active: true}, page, sweepPage)
			if err != nil {
				return err
			}
			for i := range replicas {
				t := &replicas[i]
				page = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
				if machine.IsReplica(t) {
					f(t)
				}
			}
			more = len(replicas) == sweepPage
		}
	}
	return nil
}
