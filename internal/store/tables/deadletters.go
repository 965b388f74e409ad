package tables

import (
	"context"
	"math"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.DeadLetters = (*Tables)(nil)

const (
	// lettersCounter numbers the dead letters that are not imported. Its row lock also serialises the writers.
	lettersCounter = "dead_letters"

	selectLetterMark  = `select first_position, below, shift, checksum, read_at, complete from dead_letter_mark`
	replaceLetterMark = `insert into dead_letter_mark (id, first_position, below, shift, checksum, read_at, complete) values (1, $1, $2, $3, $4, $5, $6)
		on conflict (id) do update set first_position = $1, below = $2, shift = $3, checksum = $4, read_at = $5, complete = $6`

	insertLetter = `insert into dead_letters (stored_at, position, era, original, attempts, sent_at, dead_at, size,
		workspace, topic, source, sender, receiver, reason, failed_by, last_error, message_id, envelope, state, digest) `
	countLetters = `insert into dead_letter_counts (workspace, era, letters, bytes)
		select workspace, era, count(*) filter (where state = ''), sum(size) from dead_letters where position between $1 and $2 group by era, workspace
		on conflict (workspace, era) do update set letters = dead_letter_counts.letters + excluded.letters, bytes = dead_letter_counts.bytes + excluded.bytes`
	eraseNewLetters = eraseLetters + `position between $1 and $2 and exists (select 1 from revocations r
		where r.what = 'erased' and r.id in (dead_letters.sender, dead_letters.receiver) and r.issued_before >= dead_letters.sent_at)`

	selectLetters = `select position, state, workspace, era, message_id, topic, source, sent_at, original, reason, failed_by, last_error, attempts, dead_at, `
)

var (
	insertLetters = &Bulk{
		Row: insertLetter + `values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, nullif($20, 0)) on conflict do nothing`,
		Rows: insertLetter + `select $1::bigint, l.* from unnest($2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[], $8::bigint[],
			$9::text[], $10::text[], $11::text[], $12::text[], $13::text[], $14::text[], $15::text[], $16::text[], $17::bytea[], $18::bytea[], $19::text[],
			array_replace($20::bigint[], 0::bigint, null)) as l on conflict do nothing`,
	}
	deleteEqualLetters = &Bulk{
		Row:  `delete from dead_letters where message_id = $1 and digest = $2`,
		Rows: `delete from dead_letters d using unnest($1::bytea[], $2::bigint[]) as l (id, digest) where d.message_id = l.id and d.digest = l.digest`,
	}
)

// changeLetters runs a transaction during which no other one changes the dead letters or their counts.
func (t *Tables) changeLetters(ctx context.Context, what string, change func(Writer) error) error {
	return t.db.Transact(ctx, what, func(w Writer) error {
		_, err := takeNumbers(w, lettersCounter, 0)
		if err != nil {
			return err
		}
		return change(w)
	})
}

// signedPosition returns a position as the engines store it. No dead letter has the highest one.
func signedPosition(position uint64) int64 { return int64(min(position, math.MaxInt64)) }

func readLetterMark(r Reader) (m store.DeadLetterMark, err error) {
	var complete int64
	_, err = one(r, selectLetterMark, nil, &m.First, &m.Below, &m.Shift, &m.Checksum, &m.ReadMS, &complete)
	m.Complete = complete != 0
	return m, err
}

// DeadLetterMark implements [store.DeadLetters].
func (t *Tables) DeadLetterMark(ctx context.Context) (m store.DeadLetterMark, err error) {
	err = t.db.Read(ctx, "read the progress of the import of dead letters", func(r Reader) (err error) {
		m, err = readLetterMark(r)
		return err
	})
	return m, err
}

// ImportDeadLetters implements [store.DeadLetters].
func (t *Tables) ImportDeadLetters(ctx context.Context, from, to store.DeadLetterMark, list []store.DeadLetter) (ok bool, err error) {
	var complete int64
	if to.Complete {
		complete = 1
	}
	err = t.changeLetters(ctx, "import dead letters", func(w Writer) error {
		stored, err := readLetterMark(w)
		ok = stored == from
		if err != nil || !ok {
			return err
		}
		_, err = w.Exec(replaceLetterMark, int64(to.First), int64(to.Below), int64(to.Shift), to.Checksum, to.ReadMS, complete)
		if err != nil || len(list) == 0 {
			return err
		}
		if to.Shift > 0 { // otherwise no record has been imported before
			_, err = w.Bulk(deleteEqualLetters, len(list), nil, columnOf(list, letterID), columnOf(list, letterDigest))
			if err != nil {
				return err
			}
		}
		return t.insertLetters(w, list, columnOf(list, func(l *store.DeadLetter) int64 { return int64(l.Position) }))
	})
	return ok && err == nil, err
}

// AddDeadLetters implements [store.DeadLetters].
func (t *Tables) AddDeadLetters(ctx context.Context, list []store.DeadLetter) error {
	for _, part := range batches(t, list) {
		err := t.db.Transact(ctx, "store dead letters", func(w Writer) error {
			last, err := takeNumbers(w, lettersCounter, len(part))
			if err != nil {
				return err
			}
			mark, err := readLetterMark(w)
			if err != nil {
				return err
			}
			if !mark.Complete {
				return store.ErrImporting
			}
			first := max(int64(mark.Below+mark.Shift), 1) + last - int64(len(part))
			positions := make([]int64, len(part))
			for i := range positions {
				positions[i] = first + int64(i)
			}
			return t.insertLetters(w, part, positions)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func letterID(l *store.DeadLetter) []byte { return []byte(l.MessageID) }

// letterDigest returns a digest that is not 0, which stands for null.
func letterDigest(l *store.DeadLetter) int64 { return l.Digest | 1 }

// insertLetters stores dead letters at rising positions, which lie above all stored ones.
func (t *Tables) insertLetters(w Writer, list []store.DeadLetter, positions []int64) error {
	type letter = store.DeadLetter
	erasable := false
	for i := range list {
		l := &list[i]
		if err := checkTexts(l.Workspace, l.Topic, l.Source, l.Sender, l.Receiver, l.Reason, l.FailedBy, l.LastError); err != nil {
			return err
		}
		erasable = erasable || l.Sender != "" || l.Receiver != ""
	}
	_, err := w.Bulk(insertLetters, len(list), nil, t.now(), positions,
		columnOf(list, func(l *letter) int64 { return int64(l.Era) }),
		columnOf(list, func(l *letter) int64 { return signedPosition(l.Original) }),
		columnOf(list, func(l *letter) int64 { return int64(l.Attempts) }),
		columnOf(list, func(l *letter) int64 { return l.SentMS }),
		columnOf(list, func(l *letter) int64 { return l.DeadMS }),
		columnOf(list, (*letter).Size),
		columnOf(list, func(l *letter) string { return l.Workspace }),
		columnOf(list, func(l *letter) string { return l.Topic }),
		columnOf(list, func(l *letter) string { return l.Source }),
		columnOf(list, func(l *letter) string { return l.Sender }),
		columnOf(list, func(l *letter) string { return l.Receiver }),
		columnOf(list, func(l *letter) string { return l.Reason }),
		columnOf(list, func(l *letter) string { return l.FailedBy }),
		columnOf(list, func(l *letter) string { return l.LastError }),
		columnOf(list, letterID),
		columnOf(list, func(l *letter) []byte { return l.Envelope }),
		columnOf(list, func(l *letter) string { return string(l.State) }),
		columnOf(list, func(l *letter) int64 {
			if l.State != store.LetterListed {
				return 0
			}
			return letterDigest(l)
		}))
	if err != nil {
		return err
	}
	first, last := positions[0], positions[len(positions)-1]
	_, err = w.Exec(countLetters, first, last)
	if err == nil && erasable {
		_, err = w.Exec(eraseNewLetters, first, last)
	}
	return err
}

// letterConditions returns the conditions of a query, without its range.
func (t *Tables) letterConditions(query *store.DeadLetterQuery) *taskQuery {
	q := &taskQuery{where: []string{`state = ''`}}
	if query.Removed {
		q.where[0] = `state <> 'erased'`
	}
	add := func(isSet bool, condition string, value any) {
		if isSet {
			q.where = append(q.where, strings.ReplaceAll(condition, "?", q.arg(value)))
		}
	}
	add(query.Address != "", `topic = ?`, query.Address)
	add(query.Prefix != "", `substr(topic, 1, length(cast(? as text))) = ?`, query.Prefix)
	add(query.Source != "", `substr(source, 1, length(cast(? as text))) = ?`, query.Source)
	add(query.Reason != "", `reason = ?`, query.Reason)
	if query.ErrorContains != "" {
		q.where = append(q.where, t.containsInAnyCase(q, "last_error", query.ErrorContains))
	}
	add(!query.Since.IsZero(), `dead_at >= ?`, query.Since.UnixMilli())
	add(query.MessageID != "", `message_id = ?`, []byte(query.MessageID))
	if query.Original != nil {
		add(true, `original = ?`, signedPosition(*query.Original))
	}
	return q
}

// DeadLetters implements [store.DeadLetters].
func (t *Tables) DeadLetters(ctx context.Context, query store.DeadLetterQuery) (page store.DeadLetterPage, err error) {
	const what = "list dead letters"
	q := t.letterConditions(&query)
	if err := checkTexts(q.texts...); err != nil {
		return page, err
	}
	position, direction, envelope := "position", "", "envelope"
	if query.MessageID != "" {
		position = "position + 0" // keeps the engine from reading all rows in the order of the primary key
	}
	if query.Newest {
		direction = " desc"
	}
	if query.Brief {
		envelope = "null"
	}
	bounds := len(q.args)
	selected := ` from dead_letters where ` + strings.Join(q.where, " and ") + ` and ` + position + ` between ` +
		q.arg(signedPosition(query.From)) + ` and ` + q.arg(signedPosition(query.To)) + ` order by ` + position + direction + ` limit ` + q.arg(query.Limit+1)

	// The first query chooses the page by its sizes, so that the engine reads no envelope beyond it.
	type head struct{ position, size int64 }
	t = t.scans()
	heads, err := readRows(ctx, t, what, `select position, size`+selected, q.args, func(h *head) []any { return []any{&h.position, &h.size} })
	if err != nil || len(heads) == 0 {
		return page, err
	}
	n, bytes := 1, heads[0].size
	for ; n < len(heads) && n < query.Limit && (query.Brief || bytes+heads[n].size <= store.DeadLetterPageBytes); n++ {
		bytes += heads[n].size
	}
	if n < len(heads) {
		page.More, page.Next = true, uint64(heads[n].position)
	}
	args := append(q.args[:bounds:bounds], min(heads[0].position, heads[n-1].position), max(heads[0].position, heads[n-1].position), n)
	page.Letters, err = readEach(ctx, t, what, selectLetters+envelope+selected, args, scanLetter)
	return page, err
}

func scanLetter(scan Scan) (l store.DeadLetter, err error) {
	var id []byte
	err = scan(&l.Position, (*string)(&l.State), &l.Workspace, &l.Era, &id, &l.Topic, &l.Source, &l.SentMS, &l.Original,
		&l.Reason, &l.FailedBy, &l.LastError, &l.Attempts, &l.DeadMS, &l.Envelope)
	l.MessageID = string(id)
	return l, err
}

// DeadLetterSpan implements [store.DeadLetters].
func (t *Tables) DeadLetterSpan(ctx context.Context, from, to uint64) (s store.DeadLetterSpan, err error) {
	const query = `select count(*), coalesce(min(position), 0), coalesce(max(position), 0) from dead_letters where position between $1 and $2 and state = ''`
	_, err = t.scans().readRow(ctx, "count dead letters", query, []any{signedPosition(from), signedPosition(to)}, &s.Count, &s.First, &s.Last)
	return s, err
}

// DeadLetterCounts implements [store.DeadLetters].
func (t *Tables) DeadLetterCounts(ctx context.Context) ([]store.DeadLetterCount, error) {
	const query = `select workspace, era, letters, bytes from dead_letter_counts order by workspace, era`
	return readRows(ctx, t, "read the counts of dead letters", query, nil, func(c *store.DeadLetterCount) []any {
		return []any{&c.Workspace, &c.Era, &c.Letters, &c.Bytes}
	})
}
