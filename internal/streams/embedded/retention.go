package embedded

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// trimEntries and trimBytes bound the deletions of one job, so that appends never wait long.
const (
	trimEntries = 64
	trimBytes   = 8 << 20
)

func (d *Driver) runTrimmer(ctx context.Context) {
	timer := d.o.Clock.NewTimer(d.o.TrimInterval)
	defer timer.Stop()
	for {
		select {
		case <-timer.C():
		case <-ctx.Done():
			return
		}
		// Appends report file errors too. Keep trying, above all on a full disk.
		_ = d.Trim(ctx)
		timer.Reset(d.o.TrimInterval)
	}
}

// Trim deletes the oldest entries while they exceed MaxAge or MaxBytes, and then shrinks the file.
// The driver calls it every TrimInterval. A consumer that is behind continues at the oldest
// remaining entry. Offsets are never reused.
func (d *Driver) Trim(ctx context.Context) error {
	for _, p := range d.partitions {
		for more := true; more; {
			var err error
			if more, err = p.trim(ctx, func(bytes int64) excess { return d.excess(p.n, bytes) }); err != nil {
				return fmt.Errorf("embedded: trim partition %d: %w", p.n, err)
			}
		}
	}
	if err := d.partitions[0].file.Shrink(ctx); err != nil {
		return fmt.Errorf("embedded: shrink the file: %w", err)
	}
	return nil
}

// excess describes the entries of a partition that retention must remove.
type excess struct {
	storedBefore int64 // older entries have expired; Unix milliseconds, or 0
	bytes        int64 // the least number of bytes to delete
	keepFrom     int64 // the first offset that bytes must not remove
}

// Guard implements [streams.Guarded].
func (d *Driver) Guard(keepFrom func(partition int) (offset uint64)) { d.guard.Store(&keepFrom) }

func (d *Driver) excess(partition int, bytes int64) excess {
	e := excess{}
	if keepFrom := d.guard.Load(); keepFrom != nil {
		e.keepFrom = toRow((*keepFrom)(partition))
	} else if !d.o.Guarded {
		e.keepFrom = math.MaxInt64
	}
	if d.o.MaxAge > 0 {
		e.storedBefore = d.o.Clock.Now().Add(-d.o.MaxAge).UnixMilli()
	}
	if d.o.MaxBytes > 0 {
		e.bytes = max(0, bytes-d.o.MaxBytes)
	}
	return e
}

// trim deletes a bounded number of entries and reports whether there may be
// more to delete.
func (p *partition) trim(ctx context.Context, excessOf func(bytes int64) excess) (more bool, err error) {
	need, err := p.needsTrim(ctx, excessOf)
	if err != nil || !need {
		return false, err
	}
	var first uint64
	err = p.file.Write(ctx, func(tx *sqlitefile.Tx) error {
		next, bytes, err := p.updateTotals(tx)
		if err != nil {
			return err
		}
		end, freed, err := p.trimEnd(tx, next, excessOf(bytes))
		if err != nil {
			return err
		}
		first = uint64(end)
		if freed < 0 {
			return nil
		}
		more = true
		if _, err := tx.Exec(p.sql.trim, end); err != nil {
			return err
		}
		if _, err := tx.Exec(updatePartition, p.n, next, bytes-freed); err != nil {
			return err
		}
		return p.expireNames(tx, end)
	})
	if err != nil {
		return false, err
	}
	p.mu.Lock()
	p.recent.evictBelow(first)
	p.mu.Unlock()
	return more, nil
}

// needsTrim checks for excess entries without occupying the file's writer.
func (p *partition) needsTrim(ctx context.Context, excessOf func(bytes int64) excess) (bool, error) {
	var bytes, oldest int64
	db := p.file.Read()
	if err := db.QueryRowContext(ctx, p.sql.totals, p.n).Scan(new(int64), new(int64), &bytes); err != nil {
		return false, err
	}
	err := db.QueryRowContext(ctx, p.sql.oldest).Scan(&oldest)
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	e := excessOf(bytes)
	return oldest < e.storedBefore || e.bytes > 0, nil
}

// trimEnd returns the offset below which this job deletes entries, and the bytes that it frees.
// freed is -1 if there is nothing to delete.
func (p *partition) trimEnd(tx *sqlitefile.Tx, next int64, e excess) (end, freed int64, err error) {
	rows, err := tx.Query(p.sql.trimmable, trimEntries)
	if err != nil {
		return 0, 0, err
	}
	defer func() { _ = rows.Close() }()
	freed = -1
	for total := int64(0); total < trimBytes && rows.Next(); {
		var offset, storedAt, size int64
		if err := rows.Scan(&offset, &storedAt, &size); err != nil {
			return 0, 0, err
		}
		newest := offset == next-1
		if storedAt >= e.storedBefore && (total >= e.bytes || newest || offset >= e.keepFrom) {
			break
		}
		total += size
		end, freed = offset+1, total
	}
	return end, freed, rows.Err()
}

// expireNames deletes the closed producers whose last entry was trimmed. The log has nothing left
// that their entries could duplicate.
func (p *partition) expireNames(tx *sqlitefile.Tx, first int64) error {
	rows, err := tx.Query(selectIdle, p.n, first)
	if err != nil {
		return err
	}
	var idle []string
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			_ = rows.Close()
			return err
		}
		idle = append(idle, name)
	}
	if err := errors.Join(rows.Err(), rows.Close()); err != nil {
		return err
	}
	for _, name := range idle {
		if p.isOpen(name) {
			continue
		}
		if _, err := tx.Exec(deleteProducer, p.n, name); err != nil {
			return err
		}
	}
	return nil
}

func (p *partition) isOpen(name string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for f := range p.producers {
		if f.name == name {
			return true
		}
	}
	return false
}
