package tables

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// idPage bounds the rows that one statement searches.
const idPage = 1024

const (
	insertIDs = `insert into message_ids (part, last_position, first_position, written_at, hashes) values ($1, $2, $3, $4, $5)
		on conflict (part, last_position) do update set first_position = excluded.first_position,
			written_at = excluded.written_at, hashes = excluded.hashes`
	dropIDsAbove = `delete from message_ids where part = $1 and first_position > $2`
	cutIDsAbove  = `update message_ids set last_position = $2 where part = $1 and last_position > $2`
	trimIDs      = `delete from message_ids where part = $1 and last_position in
		(select last_position from message_ids where part = $1 and last_position < $2 order by last_position limit $3)`

	// The third column is -1 if the hashes are unknown, and 0 if they lack the searched one.
	fromIDPage = ` from message_ids where part = $1 and last_position < $2 and written_at >= $3 order by last_position desc limit $5`
)

var searchIDs = &Bulk{
	Row:  `select first_position, last_position, coalesce(instr(hashes, $4), -1)` + fromIDPage,
	Rows: `select first_position, last_position, coalesce(position($4::bytea in hashes), -1)` + fromIDPage,
}

// FindID implements [store.Backlogs].
func (t *Tables) FindID(ctx context.Context, partition int, hash []byte, since time.Time) (list []store.IDRange, err error) {
	for below, rows := int64(math.MaxInt64), idPage; rows == idPage; {
		var page []store.IDRange
		var lowest int64
		err := t.db.Read(ctx, "search the message ids", func(r Reader) error {
			page, rows = nil, 0
			_, err := r.Bulk(searchIDs, 1, func(scan Scan) error {
				var first, at int64
				if err := scan(&first, &lowest, &at); err != nil {
					return err
				}
				if rows++; at != 0 {
					page = append(page, store.IDRange{First: first, Last: lowest, Unknown: at < 0})
				}
				return nil
			}, int64(partition), below, since.UnixMilli(), hash, int64(idPage))
			return err
		})
		if err != nil {
			return nil, err
		}
		list, below = append(list, page...), lowest
	}
	return list, nil
}

// TrimIDs implements [store.Backlogs].
func (t *Tables) TrimIDs(ctx context.Context, partition int, first int64) error {
	for removed := int64(expireBatch); removed == expireBatch; {
		err := t.db.Write(ctx, "trim the message ids", func(w Writer) (err error) {
			removed, err = w.Exec(trimIDs, int64(partition), first, int64(expireBatch))
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
