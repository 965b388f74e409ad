package tables

import (
	"cmp"
	"context"
	"hash/fnv"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Copies = (*Tables)(nil)

const (
	// copyPage and copyPageBytes bound a read of copies. Its last copy may exceed the bytes.
	copyPage, copyPageBytes = 256, 1 << 20

	selectGeneration = `select generation from index_marks where part = $1 and resetting = 0`
	insertCopy       = `insert into message_copies (part, position, id_hash, sent_at, expires_at, bytes, address, workspace, sender, receiver, envelope) `
	withdrawCopies   = `update message_copies set envelope = null, bytes = 0, sender = '', receiver = '' where `
	withdrawErased   = withdrawCopies + `part = $1 and position between $2 and $3 and exists (select 1 from revocations r
		where r.what = 'erased' and r.id in (message_copies.sender, message_copies.receiver) and r.issued_before >= message_copies.sent_at)`
	// someCopies begins a condition that selects a limited number of copies.
	someCopies = `(part, position, address) in (select part, position, address from message_copies c where `
	sumCopies  = `select cast(coalesce(sum(bytes), 0) as bigint) from message_copies`
)

var (
	insertCopies = &Bulk{
		Row: insertCopy + `values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) on conflict do nothing`,
		Rows: insertCopy + `select $1::bigint, c.* from unnest($2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[],
			$7::text[], $8::text[], $9::text[], $10::text[], $11::bytea[]) as c on conflict do nothing`,
	}
	selectCopiesAt = &Bulk{
		Row:  `select address, position from message_copies where part = $1 and position = $2`,
		Rows: `select address, position from message_copies where part = $1 and position = any($2::bigint[])`,
	}
)

// inLog runs a transaction during which no reset of the partition's index can begin.
func (t *Tables) inLog(ctx context.Context, what string, log store.LogRef, change func(Writer) error) error {
	return t.db.Transact(ctx, what, func(w Writer) error {
		var generation int64
		found, err := one(w, selectGeneration+t.o.ForUpdate, []any{int64(log.Partition)}, &generation)
		if err != nil {
			return err
		}
		if !found || generation != log.Generation {
			return store.ErrOtherLog
		}
		return change(w)
	})
}

// columnOf returns one field of each row, as an argument of a [Bulk].
func columnOf[Row, Field any](rows []Row, field func(*Row) Field) []Field {
	values := make([]Field, len(rows))
	for i := range rows {
		values[i] = field(&rows[i])
	}
	return values
}

// hashOfID returns the number by which the copies are searched for a message id. It is stored data.
func hashOfID(id string) int64 {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(id))
	return int64(hash.Sum64())
}

// AddCopies implements [store.Copies].
func (t *Tables) AddCopies(ctx context.Context, log store.LogRef, list []store.Copy) error {
	if len(list) == 0 {
		return nil
	}
	ofUsers := false
	for _, c := range list {
		if err := checkTexts(c.Address, c.Workspace, c.Sender, c.Receiver); err != nil {
			return err
		}
		ofUsers = ofUsers || c.Sender != "" || c.Receiver != ""
	}
	positions := columnOf(list, func(c *store.Copy) int64 { return c.Position })
	args := []any{
		int64(log.Partition), positions,
		columnOf(list, func(c *store.Copy) int64 { return hashOfID(c.MessageID) }),
		columnOf(list, func(c *store.Copy) int64 { return c.SentMS }),
		columnOf(list, func(c *store.Copy) int64 { return c.ExpiresMS }),
		columnOf(list, func(c *store.Copy) int64 { return int64(len(c.Envelope)) }),
		columnOf(list, func(c *store.Copy) string { return c.Address }),
		columnOf(list, func(c *store.Copy) string { return c.Workspace }),
		columnOf(list, func(c *store.Copy) string { return c.Sender }),
		columnOf(list, func(c *store.Copy) string { return c.Receiver }),
		columnOf(list, func(c *store.Copy) []byte { return c.Envelope }),
	}
	return t.inLog(ctx, "copy messages", log, func(w Writer) error {
		_, err := w.Bulk(insertCopies, len(list), nil, args...)
		if err == nil && ofUsers {
			_, err = w.Exec(withdrawErased, int64(log.Partition), slices.Min(positions), slices.Max(positions))
		}
		return err
	})
}

// EraseCopies implements [store.Copies].
func (t *Tables) EraseCopies(ctx context.Context, user string) error {
	if err := checkTexts(user); err != nil {
		return err
	}
	// The lock waits for the running calls of AddCopies. Later ones see the revocation.
	err := t.db.Transact(ctx, "erase copies", func(w Writer) error {
		return w.Query(`select part from index_marks order by part`+t.o.ForUpdate, nil, func(Scan) error { return nil })
	})
	for _, column := range []string{"sender", "receiver"} {
		if err == nil {
			query := withdrawCopies + someCopies + column + ` = $1 and ` + column + ` <> '' limit $2)`
			_, err = t.deleteInBatches(ctx, "erase copies", query, user, expireBatch)
		}
	}
	return err
}

// ReadCopies implements [store.Copies].
func (t *Tables) ReadCopies(ctx context.Context, r store.CopyRange) ([]store.Copy, error) {
	if err := checkTexts(r.Address, r.Prefix); err != nil {
		return nil, err
	}
	selected := `part = $1 and substr(address, 1, length(cast($2 as text))) = $2`
	if r.Address != "" {
		selected = `address = $2`
	}
	// The inner queries choose the page by its sizes, so that the engine reads no envelope beyond it.
	query := `select position, (select envelope from message_copies c where c.part = $1 and c.position = page.position and c.address = page.address)
		from (select position, address, sum(bytes) over (order by position, address) - bytes as earlier
			from (select position, address, bytes from message_copies
				where ` + selected + ` and position > $3 and position < $4 order by position limit $5) heads) page
		where earlier < cast($6 as bigint) order by position`
	args := []any{int64(r.Partition), cmp.Or(r.Address, r.Prefix), r.After, r.Below, copyPage, int64(copyPageBytes)}
	list, err := readRows(ctx, t, "read copies", query, args, func(c *store.Copy) []any { return []any{&c.Position, &c.Envelope} })
	return slices.CompactFunc(list, func(a, b store.Copy) bool { return a.Position == b.Position }), err
}

// CopiesAt implements [store.Copies].
func (t *Tables) CopiesAt(ctx context.Context, partition int, positions []int64) (list []store.Copy, err error) {
	err = t.db.Read(ctx, "look up copies", func(r Reader) error {
		list = nil
		_, err := r.Bulk(selectCopiesAt, len(positions), func(scan Scan) error {
			var c store.Copy
			err := scan(&c.Address, &c.Position)
			list = append(list, c)
			return err
		}, int64(partition), positions)
		return err
	})
	return list, err
}

// FindCopies implements [store.Copies].
func (t *Tables) FindCopies(ctx context.Context, partition int, messageID string, limit int) ([]int64, error) {
	// The addition keeps the engine from reading the whole partition in the order of the primary key.
	const query = `select distinct position from message_copies where id_hash = $1 and part + 0 = $2 order by position limit $3`
	return t.readNumbers(ctx, "search the copies", query, hashOfID(messageID), int64(partition), limit)
}

func (t *Tables) readNumbers(ctx context.Context, what, query string, args ...any) ([]int64, error) {
	return readRows(ctx, t, what, query, args, func(n *int64) []any { return []any{n} })
}

// CopyBytesOf implements [store.Copies].
func (t *Tables) CopyBytesOf(ctx context.Context, workspace string) (int64, error) {
	if err := checkTexts(workspace); err != nil {
		return 0, err
	}
	return t.sumCopies(ctx, sumCopies+` where workspace = $1`, workspace)
}

// CopyBytes implements [store.Copies].
func (t *Tables) CopyBytes(ctx context.Context) (int64, error) { return t.sumCopies(ctx, sumCopies) }

func (t *Tables) sumCopies(ctx context.Context, query string, args ...any) (int64, error) {
	sums, err := t.scans().readNumbers(ctx, "measure the copies", query, args...)
	if err != nil {
		return 0, err
	}
	return sums[0], nil
}
