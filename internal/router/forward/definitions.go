package forward

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The gateway that runs a trigger follows the definitions of all running gateways. None can simply win, because
// a gateway that restarts with its former configuration looks like a rollback.

const (
	// snapshotLife is how long a gateway acts on the definitions that it has read. So a gateway with
	// another definition waits that long before it is ready.
	snapshotLife = presence.Beat
	// refreshInterval is how often a gateway without events reads them.
	refreshInterval = 5 * time.Second
)

// snapshot is a record as it was at a time, or later. It does not change.
type snapshot struct {
	*Record
	live []*Definition
	at   time.Time
}

func (s *snapshot) fresh() bool { return time.Since(s.at) < snapshotLife }

// Record adds this gateway's counts to the stored record, and returns it. The caller must not change it.
func (t *Trigger) Record(ctx context.Context) (*Record, error) {
	return t.update(ctx, func(*Record) {})
}

// Definitions returns those of the record as this gateway has last read it. It does not block.
func (t *Trigger) Definitions() []*Definition { return t.known.Load().Definitions }

// update reads the record, changes it and takes a snapshot. It calls change again after a conflict. It also
// restores this gateway's membership, which a database failover or a long stall can remove.
func (t *Trigger) update(ctx context.Context, change func(*Record)) (*Record, error) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	if err := t.updating.Acquire(ctx); err != nil {
		return nil, err
	}
	defer t.updating.Release()
	for {
		at, calls, skipped := time.Now(), t.unsavedCalls.Load(), t.unsavedSkips.Load()
		r, err := t.readRecord(ctx)
		if err != nil {
			return nil, err
		}
		change(r)
		if self := t.o.Gateways.Self(); t.member {
			r.join(&t.Trigger, self.Name, self.ID)
		}
		r.Calls, r.Skipped = r.Calls+calls, r.Skipped+skipped
		saved, err := r.save(ctx, t.o.Records, t.ID())
		if err != nil {
			return nil, err
		}
		if saved {
			t.unsavedCalls.Add(-calls)
			t.unsavedSkips.Add(-skipped)
			t.known.Store(&snapshot{r, r.Live(), at})
			return r, nil
		}
	}
}

// readRecord allows for a directory that is behind: a gateway also counts as running shortly after
// it has appeared in the record, or was last listed.
func (t *Trigger) readRecord(ctx context.Context) (*Record, error) {
	seenAt := map[string]time.Time{}
	r, err := ReadRecord(ctx, t.o.Records, t.ID(), func(instance string) bool {
		at, seen := t.seenAt[instance]
		if t.o.mayRun(instance) || !seen && t.seenAt != nil {
			at = time.Now()
		}
		seenAt[instance] = at
		return time.Since(at) < presence.MaxStaleness
	})
	if err == nil {
		t.seenAt = seenAt
	}
	return r, err
}

// mayRun reports false if the directory is certain that a gateway process has ended.
func (o *Options) mayRun(instance string) bool {
	list, certain := o.Gateways.Instances()
	return !certain || instance == o.Gateways.Self().ID || slices.ContainsFunc(list, func(i presence.Instance) bool { return i.ID == instance })
}

// reads implements [selector].
func (t *Trigger) reads(_, partition int) bool {
	return slices.ContainsFunc(t.known.Load().live, func(d *Definition) bool { return t.o.Placement.Of(d.From.String()) == partition })
}

// takes implements [selector]. Without a fresh snapshot, it leaves the decision to [Trigger.callAll].
func (t *Trigger) takes(_ int, v *envelope.View) bool {
	s := t.known.Load()
	return bytes.HasPrefix(v.Topic, []byte(address.EventPrefix)) && (!s.fresh() || t.choose(s, v) != nil)
}

// filter implements [selector].
func (t *Trigger) filter(int) (string, func(*envelope.View) bool) {
	live := t.known.Load().live
	texts := make([]string, len(live))
	for i, d := range live {
		texts[i] = d.Declared.String()
	}
	return strings.Join(texts, "\n"), func(v *envelope.View) bool {
		return slices.ContainsFunc(live, func(d *Definition) bool { return d.Mismatch(v.Topic, v.Source, v.Subject) == "" })
	}
}

// choose returns the newest live definition that matches an event. Otherwise it counts the event as skipped,
// if a definition reads its address.
func (t *Trigger) choose(s *snapshot, v *envelope.View) *topology.Trigger {
	var nearest *topology.Trigger
	for _, d := range s.live {
		switch option := d.Mismatch(v.Topic, v.Source, v.Subject); {
		case option == "":
			return &d.Trigger
		case option != "from" && nearest == nil:
			nearest = &d.Trigger
		}
	}
	if nearest != nil {
		t.noteSkipped(nearest, v)
	}
	return nil
}
