package embedded

import (
	"database/sql"
	"errors"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// The tables log_partition and log_producer hold a partition's totals: its next offset, its
// size, and each producer's last id. Updating them with each entry would triple the pages that a
// commit syncs. They therefore lag, and the entries from next_offset on hold the rest.

// lagEntries and lagBytes bound the entries that the totals do not cover.
const (
	lagEntries = 256
	lagBytes   = 1 << 20
)

// cursor caches what an append needs of the totals. Only the file's writer uses it. The zero
// value is unknown: a job that may have changed or undone the totals resets it.
type cursor struct {
	lastIDs        map[string]uint64 // of the producers that appended since the last update
	next           int64
	entries, bytes int // not covered by the totals
}

func (c *cursor) known() bool { return c.lastIDs != nil }

func (c *cursor) lags() bool { return c.entries >= lagEntries || c.bytes >= lagBytes }

// updateTotals makes the totals cover all entries, and returns them.
func (p *partition) updateTotals(tx *sqlitefile.Tx) (next, bytes int64, err error) {
	p.cursor = cursor{}
	var covered int64
	if err := tx.Get(p.sql.totals, []any{p.n}, &covered, &next, &bytes); err != nil || covered == next {
		return next, bytes, err
	}
	if _, err := tx.Exec(p.sql.updateProducers, p.n, covered); err != nil {
		return 0, 0, err
	}
	_, err = tx.Exec(updatePartition, p.n, next, bytes)
	return next, bytes, err
}

// refresh updates the totals, and resets the cursor to their end.
func (p *partition) refresh(tx *sqlitefile.Tx) error {
	next, _, err := p.updateTotals(tx)
	if err == nil {
		p.cursor = cursor{lastIDs: map[string]uint64{}, next: next}
	}
	return err
}

// lastID returns a producer's last id, or 0. The totals cover it, or else the cursor has it.
func (p *partition) lastID(tx *sqlitefile.Tx, name string) (uint64, error) {
	if last, ok := p.cursor.lastIDs[name]; ok {
		return last, nil
	}
	var last int64
	err := tx.Get(selectLastID, []any{p.n, name}, &last)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return 0, err
	}
	return uint64(last), nil
}
