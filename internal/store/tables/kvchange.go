package tables

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// Concurrent changes of different keys share a transaction. It takes three round trips on PostgreSQL: one locks and
// reads the keys, one writes them and their accounts, and one commits. A change that would hold up or fail the
// others is postponed, and then gets a transaction of its own.

const (
	// changeWeight is the size that a change counts for in its group, because its values are not known yet. It lets a
	// group have 128 changes.
	changeWeight = 32 << 10
	// kvAttempts bounds the transactions of its own that a change gets.
	kvAttempts = 20
)

// errRegroup rolls a transaction back, because some of its changes are postponed. The others run again.
var errRegroup = errors.New("a change has left its group")

// pendingChange is a call of [Tables.ChangeKV].
type pendingChange struct {
	ctx     context.Context
	id, key string
	space   store.KVSpace
	account store.KVAccount
	change  func(time.Time, *store.KVRow) (store.KVChange, error)

	changeRun
}

// changeRun is what the latest transaction has done with a change.
type changeRun struct {
	stored *kvStored // nil if the key is absent
	next   store.KVChange
	// postponed reports that nothing has changed, and that the change needs another transaction.
	postponed bool
	err       error
}

// ChangeKV implements [store.KV].
func (t *Tables) ChangeKV(ctx context.Context, space store.KVSpace, key string, account store.KVAccount,
	change func(time.Time, *store.KVRow) (store.KVChange, error),
) error {
	if err := checkKV(space, key, account.Name, account.Writer); err != nil {
		return err
	}
	c := &pendingChange{ctx: ctx, id: kvID(space, key), key: key, space: space, account: account, change: change}
	resume := permit.Yield(ctx)
	err := t.keyChanges.Do(ctx, c.id, changeWeight, c)
	resume()
	if err != nil {
		return err
	}
	for attempt := 0; c.postponed; attempt++ {
		if attempt == kvAttempts {
			return errors.New("store: a key is repeatedly created and deleted concurrently")
		}
		t.transactChanges(ctx, changeGroup{changes: []*pendingChange{c}})
	}
	return c.err
}

// changeTogether makes or postpones each change of a group.
func (t *Tables) changeTogether(changes []*pendingChange) {
	ctx, cancel := batch.UntilAllEnd(changes, func(c *pendingChange) context.Context { return c.ctx })
	defer cancel()
	// Two gateways may insert the same keys, and each waits for the other's uncommitted one.
	slices.SortFunc(changes, func(a, b *pendingChange) int { return strings.Compare(a.id, b.id) })
	for len(changes) > 0 && t.transactChanges(ctx, changeGroup{changes: changes, shared: true}) {
		changes = slices.DeleteFunc(changes, func(c *pendingChange) bool { return c.postponed || c.err != nil })
	}
}

// transactChanges runs one transaction, and sets the result of each change. If again is true, it has changed
// nothing, and at least one change has an error or is postponed. The others have no result yet.
func (t *Tables) transactChanges(ctx context.Context, g changeGroup) (again bool) {
	g.reset()
	committing := false
	err := t.db.Transact(ctx, "change keys", func(w Writer) error {
		if committing { // the response to an earlier run's commit was lost
			return store.ErrUncertain
		}
		g.reset()
		err := t.lockKeys(w, g)
		if err != nil {
			return err
		}
		now := t.o.Now()
		g.decide(now)
		err = writeKeys(w, g, now)
		committing = err == nil
		return err
	})
	if err == nil || errors.Is(err, errUnchanged) || errors.Is(err, errRegroup) {
		return errors.Is(err, errRegroup)
	}
	for _, c := range g.changes {
		switch {
		case c.postponed || c.err != nil:
		case committing && c.writes():
			c.err = errors.Join(store.ErrUncertain, err)
		case committing: // it has only read its key
		case g.shared && c.ctx.Err() == nil && !errors.Is(err, context.DeadlineExceeded):
			c.postponed = true // another change, or its wait for a lock, may be the cause
		default:
			c.err = errors.Join(c.ctx.Err(), err)
		}
	}
	return false
}

// changeGroup is the changes of one transaction, each of another key.
type changeGroup struct {
	changes []*pendingChange
	// shared reports that other changes wait for the transaction. It then takes no locked key and no large value.
	shared bool
}

func (g changeGroup) reset() {
	for _, c := range g.changes {
		c.changeRun = changeRun{}
	}
}

// decide asks each change for the next state of its key.
func (g changeGroup) decide(now time.Time) {
	for _, c := range g.changes {
		c.err = c.ctx.Err()
		if c.postponed || c.err != nil {
			continue
		}
		var current *store.KVRow
		if c.stored != nil && !c.stored.expired(now) {
			current = &c.stored.KVRow
		}
		c.next, c.err = c.change(now, current)
		c.postponed = c.err == nil && g.shared && len(c.next.Value) > maxSharedValue
	}
}

// writes reports whether the transaction changes the key's row.
func (c *pendingChange) writes() bool {
	return !c.postponed && c.err == nil && (c.next.Verb == store.KVPut || c.next.Verb == store.KVDelete && c.stored != nil)
}

// accountName returns the account of the key. A key stays with the account that has created it.
func (c *pendingChange) accountName() string {
	if c.stored != nil {
		return c.stored.account
	}
	return c.account.Name
}

// growth returns what a change that writes adds to its account.
func (c *pendingChange) growth() (keys, bytes int64) {
	if c.next.Verb == store.KVPut {
		keys, bytes = 1, store.KVCharge(kvSize(c.key, c.next.Value))
	}
	if c.stored != nil {
		keys, bytes = keys-1, bytes-store.KVCharge(c.stored.size)
	}
	return keys, bytes
}

// exceeds reports whether a change that writes raises one of its account's totals, and that is beyond its limit.
func (c *pendingChange) exceeds(total kvTotals) bool {
	keys, bytes := c.growth()
	limits := c.account
	return keys > 0 && limits.Keys > 0 && total.keys > limits.Keys || bytes > 0 && limits.Bytes > 0 && total.bytes > limits.Bytes
}
