package tables

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Retries = (*Tables)(nil)

const (
	retryColumns  = `position, nacks, crashes, suspicion, loss, delivered, sender, due_at, done_ahead, holder, consumer, last_error`
	selectRetries = `select ` + retryColumns + ` from retries where address = $1 `

	selectAllRetries  = selectRetries + `order by position`
	selectDueRetries  = selectRetries + `and due_at <= $2 order by position limit $3`
	selectHeldRetries = selectRetries + `and holder <> '' order by position`

	selectPositionAndEpoch = `select position, epoch from positions where identity = $1 and address = $2`

	// consumptionOf selects the fields of a [store.Consumption] for the address s.a.
	consumptionOf = `select s.a, coalesce((select position from positions where identity = s.a and address = s.a), -1),
		case when (select 1 from retries where address = s.a limit 1) is null then 0 else 1 end from `

	summarizeRetries = `select count(*), count(case when due_at <= $2 then 1 end),
		coalesce(min(case when due_at > $2 then due_at end), 0) from retries where address = $1`

	expireRetries = `delete from retries where written_at < $1 and (address, position) in
		(select address, position from retries where written_at < $1 limit $2)`

	insertRetry  = `insert into retries (address, written_at, ` + retryColumns + `) `
	replaceRetry = ` on conflict (address, position) do update set written_at = excluded.written_at,
		nacks = excluded.nacks, crashes = excluded.crashes, suspicion = excluded.suspicion, loss = excluded.loss,
		delivered = excluded.delivered, sender = excluded.sender, due_at = excluded.due_at,
		done_ahead = excluded.done_ahead, holder = excluded.holder, consumer = excluded.consumer,
		last_error = case when excluded.nacks = retries.nacks then retries.last_error else excluded.last_error end`

	forgetRetryErrors = `update retries set last_error = '' where last_error <> ''`
)

var (
	selectConsumptions = &Bulk{
		Row:  consumptionOf + `(select cast($1 as text) as a) as s`,
		Rows: consumptionOf + `unnest($1::text[]) as s (a)`,
	}
	putRetries = &Bulk{
		Row: insertRetry + `values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)` + replaceRetry,
		Rows: insertRetry + `select $1::text, $2::bigint, r.* from unnest($3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[],
			$7::bigint[], $8::bigint[], $9::bigint[], $10::bigint[], $11::bigint[], $12::text[], $13::text[], $14::text[]) as r` + replaceRetry,
	}
	deleteRetries = &Bulk{
		Row:  `delete from retries where address = $1 and position = $2`,
		Rows: `delete from retries where address = $1 and position = any($2::bigint[])`,
	}
)

// Retries implements [store.Retries].
func (t *Tables) Retries(ctx context.Context, address string) (list []store.Retry, err error) {
	if err := checkTexts(address); err != nil {
		return nil, err
	}
	err = t.db.Read(ctx, "read retries", func(r Reader) (err error) {
		list, err = readRetries(r, selectAllRetries, address)
		return err
	})
	return list, err
}

// Consumptions implements [store.Retries].
func (t *Tables) Consumptions(ctx context.Context, addresses []string) (map[string]store.Consumption, error) {
	if err := checkTexts(addresses...); err != nil || len(addresses) == 0 {
		return nil, err
	}
	found := make(map[string]store.Consumption, len(addresses))
	err := t.db.Read(ctx, "read positions", func(r Reader) error {
		_, err := r.Bulk(selectConsumptions, len(addresses), func(scan Scan) error {
			var address string
			var position, hasRetries int64
			err := scan(&address, &position, &hasRetries)
			found[address] = store.Consumption{Position: uint64(max(position, 0)), Known: position >= 0, HasRetries: hasRetries != 0}
			return err
		}, addresses)
		return err
	})
	return found, err
}

// ChangeRetries implements [store.Retries].
func (t *Tables) ChangeRetries(ctx context.Context, log store.LogRef, address string, put []store.Retry, remove []uint64) error {
	if err := checkTexts(address); err != nil {
		return err
	}
	now := t.now()
	return t.db.Transact(ctx, "change retries", func(w Writer) error {
		if err := vouch(w, log); err != nil {
			return err
		}
		return changeRetries(w, address, now, put, remove)
	})
}

// CommitPast implements [store.Retries].
func (t *Tables) CommitPast(ctx context.Context, c store.Commit, above func(stored int64) []store.Retry, remove ...uint64) error {
	commits := []store.Commit{c}
	if _, err := roundsOf(commits); err != nil {
		return err
	}
	commit, now := t.commit(commits), t.now()
	err := t.db.Transact(ctx, "commit a position past retries", func(w Writer) error {
		stored, epoch := int64(-1), int64(0)
		_, err := one(w, selectPositionAndEpoch+t.o.ForUpdate, []any{c.Identity, c.Address}, &stored, &epoch)
		if err != nil || epoch > int64(c.Epoch) {
			return err
		}
		if err := vouch(w, c.Log); err != nil {
			return err
		}
		if err := changeRetries(w, c.Address, now, above(stored), remove); err != nil {
			return err
		}
		return commit(w)
	})
	if errors.Is(err, store.ErrOtherLog) {
		return nil
	}
	return err
}

// ExpireRetries implements [store.Retries].
func (t *Tables) ExpireRetries(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire retries", expireRetries, before)
}

// ForgetRetryErrors implements [store.Reports].
func (t *Tables) ForgetRetryErrors(ctx context.Context) error {
	return t.db.Transact(ctx, "erase the errors of retries", func(w Writer) error {
		_, err := w.Exec(forgetRetryErrors)
		return err
	})
}

func readRetries(r Reader, query string, args ...any) (list []store.Retry, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		var x store.Retry
		var position, suspicion, loss, delivered, sender, doneAhead int64
		err := scan(&position, &x.Nacks, &x.Crashes, &suspicion, &loss, &delivered, &sender, &x.DueMS, &doneAhead, &x.Holder, &x.Consumer, &x.LastError)
		x.Position, x.Suspicion, x.Loss = uint64(position), uint8(suspicion), uint8(loss)
		x.Delivered, x.Unhandled = delivered != 0, int(max(delivered-1, 0))
		x.Sender, x.DoneAhead = uint32(sender), uint64(doneAhead)
		list = append(list, x)
		return err
	})
	return list, err
}

func changeRetries(w Writer, address string, now int64, put []store.Retry, remove []uint64) error {
	if len(put) > 0 {
		columns, err := retryColumnsOf(put)
		if err != nil {
			return err
		}
		if _, err := w.Bulk(putRetries, len(put), nil, append([]any{address, now}, columns...)...); err != nil {
			return err
		}
	}
	if len(remove) == 0 {
		return nil
	}
	positions := make([]int64, len(remove))
	for i, position := range remove {
		positions[i] = int64(position)
	}
	_, err := w.Bulk(deleteRetries, len(remove), nil, address, positions)
	return err
}

// retryColumnsOf returns retries as [Bulk] arguments, in the order of retryColumns.
func retryColumnsOf(list []store.Retry) ([]any, error) {
	var numbers [9][]int64
	var holders, consumers, lastErrors []string
	for _, x := range list {
		if x.Position > math.MaxInt64 {
			return nil, store.ErrRange
		}
		if err := checkTexts(x.Holder, x.Consumer, x.LastError); err != nil {
			return nil, err
		}
		// The column also holds the count of unhandled deliveries. Release 1.0.0 only compares it with 0.
		delivered := zeroOrOne(x.Delivered) + int64(x.Unhandled)
		for i, n := range [...]int64{
			int64(x.Position), int64(x.Nacks), int64(x.Crashes), int64(x.Suspicion), int64(x.Loss), delivered, int64(x.Sender), x.DueMS,
			int64(x.DoneAhead),
		} {
			numbers[i] = append(numbers[i], n)
		}
		holders, consumers, lastErrors = append(holders, x.Holder), append(consumers, x.Consumer), append(lastErrors, x.LastError)
	}
	var columns []any
	for _, column := range numbers {
		columns = append(columns, column)
	}
	return append(columns, holders, consumers, lastErrors), nil
}

func zeroOrOne(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
