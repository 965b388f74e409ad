package forward

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
)

// unconfigured returns the records of the stored triggers that this gateway lacks, by id. It omits those that are
// known to be removed.
func (o *Options) unconfigured(ctx context.Context) (map[string]*Record, error) {
	positions, err := o.Positions.PositionsUnder(ctx, backlog.RoutePrefix)
	if err != nil {
		return nil, err
	}
	records := map[string]*Record{}
	for _, p := range positions {
		id, isTrigger := strings.CutPrefix(p.Identity, store.TriggerPrefix)
		if !isTrigger || slices.ContainsFunc(o.Triggers, func(t topology.Trigger) bool { return t.ID() == id }) {
			continue
		}
		r, err := ReadRecord(ctx, o.Records, id, o.mayRun)
		if err != nil {
			return nil, err
		}
		if !r.Removed {
			records[id] = r
		}
	}
	return records, nil
}

// WarnOfRemovedTriggers warns once of each stored trigger that neither this gateway nor another running one has. It
// waits for this gateway's triggers, because one that does not start may be a stored one under a new name.
func WarnOfRemovedTriggers(ctx context.Context, o Options, own []*Trigger) error {
	for _, t := range own {
		select {
		case <-t.Registered():
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err := o.awaitDirectory(ctx); err != nil {
		return err
	}
	records, err := o.unconfigured(ctx)
	for id, r := range records {
		if len(r.Live()) > 0 {
			continue
		}
		if o.Logger != nil {
			o.Logger.Warn("a stored trigger is gone from the configuration, so its events get no calls; if you have renamed it, set renamed_from", "trigger", id)
		}
		r.Removed = true
		if _, err := r.save(ctx, o.Records, id); err != nil {
			return err
		}
	}
	return err
}

// checkNotRenamed keeps a new trigger from starting in the place of a stored one with the same events and target.
// It would skip that trigger's backlog, and both would run an event during the rollout.
func (t *Trigger) checkNotRenamed(ctx context.Context) error {
	work := func(d topology.Declaration) topology.Declaration {
		return topology.Declaration{From: d.From, Filter: d.Filter, Call: d.Call}
	}
	records, err := t.o.unconfigured(ctx)
	for id, r := range records {
		if len(r.Definitions) == 0 {
			continue
		}
		if stored := r.Definitions[0].Declared; reflect.DeepEqual(work(stored), work(t.Declaration())) && slices.Equal(stored.Sources, t.Sources) {
			return fmt.Errorf("it has the events and the target of the stored trigger %q, which this configuration lacks; "+
				"set renamed_from: %[1]s, or deploy a configuration without both first", id)
		}
	}
	return err
}
