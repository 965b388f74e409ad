package tables

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	hasRetries = `exists (select 1 from retries where address = $2)`
	// selectResumption returns the position, or -1, and whether the address has retries.
	selectResumption = `select coalesce((` + selectPosition + `), -1), ` + hasRetries

	// resumeAtOnce is beginSession, fencePosition and selectResumption in one statement. It returns
	// no row to a fenced session. Its reads see the state from before it waited for the row locks,
	// so it also returns the position that it has locked.
	resumeAtOnce = `with begun as (` + beginSession + ` returning 1),
		fenced as (update positions set epoch = $4, moved_at = $5
			where identity = $1 and address = $2 and epoch <= $4 and exists (select 1 from begun) returning position) ` +
		selectResumption + `, coalesce((select position from fenced), -1) from begun`
)

// resumption is what the transaction that begins a session has read.
type resumption struct {
	begun    bool
	position int64 // -1: none
	// incomplete reports that there are retries, or that the position has moved meanwhile.
	incomplete bool
}

// BeginSession implements [store.Sessions].
func (t *Tables) BeginSession(ctx context.Context, s store.Session) error {
	_, err := t.begin(ctx, s)
	return err
}

// ResumeSession implements [store.Sessions]. An address without retries takes one transaction.
func (t *Tables) ResumeSession(ctx context.Context, s store.Session) (from store.Resumption, err error) {
	r, err := t.begin(ctx, s)
	if err != nil || !r.incomplete {
		return store.Resumption{Position: uint64(max(r.position, 0)), Known: err == nil && r.position >= 0}, err
	}
	// The retries are read first. If the store loses commits in between, the position is the
	// older of the two.
	from.Retries, err = t.Retries(ctx, s.Address)
	if err == nil {
		from.Position, from.Known, err = t.Position(ctx, s.Identity, s.Address)
	}
	return from, err
}

func (t *Tables) begin(ctx context.Context, s store.Session) (r resumption, err error) {
	if s.Epoch > math.MaxInt64 {
		return r, store.ErrRange
	}
	if err := checkTexts(s.Identity, s.Address, s.Workspace); err != nil {
		return r, err
	}
	run, begin := t.db.Transact, beginInSteps
	if t.o.WritableWith {
		run, begin = t.db.Write, beginAtOnce
	}
	now := t.now()
	err = run(ctx, "begin a session", func(w Writer) (err error) {
		r, err = begin(w, s, now)
		return err
	})
	if err == nil && !r.begun {
		err = store.ErrFenced
	}
	return r, err
}

func beginAtOnce(w Writer, s store.Session, now int64) (r resumption, err error) {
	var locked int64
	r.begun, err = one(w, resumeAtOnce, []any{s.Identity, s.Address, s.Workspace, int64(s.Epoch), now}, &r.position, &r.incomplete, &locked)
	r.incomplete = r.incomplete || locked != r.position
	return r, err
}

func beginInSteps(w Writer, s store.Session, now int64) (r resumption, err error) {
	if begun, err := w.Exec(beginSession, s.Identity, s.Address, s.Workspace, int64(s.Epoch), now); err != nil || begun == 0 {
		return r, err
	}
	if _, err := w.Exec(fencePosition, s.Identity, s.Address, int64(s.Epoch), now); err != nil {
		return r, err
	}
	r.begun, err = one(w, selectResumption, []any{s.Identity, s.Address}, &r.position, &r.incomplete)
	return r, err
}
