package storetest

import (
	"cmp"
	"errors"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func lowerFloor(p *store.PoolState, to int64) error {
	p.Floor = min(p.Floor, to)
	return nil
}

func logOf(generation, reader, position int64) store.LogRef {
	return store.LogRef{Generation: generation, Witness: store.Witness{Reader: reader, Position: position, Checksum: position << 32, Base: position - 1}}
}

func commitIn(log store.LogRef, address string) store.Commit {
	c := at(address, address, uint64(log.Position), 1)
	c.Log = log
	return c
}

// writeAll makes one write of each kind, by the readers 1 to 5. It returns the errors of the two that
// report an earlier generation.
func (b *fixture) writeAll(generation int64) (retries, pool error) {
	b.t.Helper()
	ctx, row := b.t.Context(), []store.Retry{{Position: 5}}
	b.commit(commitIn(logOf(generation, 1, 10), "one"))
	b.commit(commitIn(logOf(generation, 2, 21), "a"), commitIn(logOf(generation, 2, 20), "b"))
	succeeds(b.t, b.s.CommitPast(ctx, commitIn(logOf(generation, 3, 30), "past"), func(int64) []store.Retry { return row }))
	retries = b.s.ChangeRetries(ctx, logOf(generation, 4, 40), "nacked", row, nil)
	pool = b.s.ChangePool(ctx, "tb::w::i", &store.PoolState{Floor: 50}, func(_ *store.PoolState, rows store.PoolRetries) error {
		if err := rows.Change([]store.Retry{{Position: 4}, {Position: 5}}, nil); err != nil {
			return err
		}
		return rows.Vouch(logOf(generation, 5, 50))
	})
	return retries, pool
}

func (b *fixture) wantWitnesses(want ...store.LogRef) {
	b.t.Helper()
	got, err := b.s.Witnesses(b.t.Context(), 0)
	slices.SortFunc(got, func(x, y store.Witness) int { return cmp.Compare(x.Reader, y.Reader) })
	if err != nil || !slices.EqualFunc(got, want, func(w store.Witness, log store.LogRef) bool { return w == log.Witness }) {
		b.t.Errorf("the witnesses are %v, %v; want those of %v", got, err, want)
	}
}

func (b *fixture) wantRetryCounts(want map[string]int) {
	b.t.Helper()
	for address, n := range want {
		if rows, err := b.s.Retries(b.t.Context(), address); err != nil || len(rows) != n {
			b.t.Errorf("%s has the retries %v, %v; want %d", address, rows, err, n)
		}
	}
}

func positionsStoreTheirWitness(t *testing.T, b *fixture) {
	b.index()
	succeeds(t, errors.Join(b.writeAll(1)))
	b.commit(commitIn(logOf(1, 1, 9), "lower"), commitIn(logOf(1, 1, 9), "lower too"))
	b.wantWitnesses(logOf(1, 1, 10), logOf(1, 2, 21), logOf(1, 3, 30), logOf(1, 4, 40), logOf(1, 5, 50))

	trimmed := []store.Witness{{Reader: 1, Position: 9}, {Reader: 2, Position: 21}, {Reader: 3, Position: 99}}
	succeeds(t, b.s.TrimWitnesses(t.Context(), 1, []store.Witness{{Reader: 4, Position: 99}}))
	succeeds(t, b.s.TrimWitnesses(t.Context(), 0, trimmed))
	b.wantWitnesses(logOf(1, 1, 10), logOf(1, 4, 40), logOf(1, 5, 50))
}

func earlierGenerationChangesNothing(t *testing.T, b *fixture) {
	_, err := b.s.AdvanceIndex(t.Context(), store.IndexMark{}, store.IndexMark{Generation: 2}, nil, nil, farEnd)
	succeeds(t, err)
	if retries, pool := b.writeAll(1); !errors.Is(retries, store.ErrOtherLog) || !errors.Is(pool, store.ErrOtherLog) {
		t.Errorf("retries: %v; pool: %v", retries, pool)
	}
	b.wantWitnesses()
	b.wantRetryCounts(map[string]int{"past": 0, "nacked": 0, "tb::w::i": 0})
	if list := b.under(""); len(list) > 0 {
		t.Errorf("positions were stored: %v", list)
	}
}

func resetLowersPoolsAndRetries(t *testing.T, b *fixture) {
	ctx := t.Context()
	b.index()
	succeeds(t, errors.Join(b.writeAll(1)))
	b.setFloor("tb::w::foreign", 50)
	mark := store.IndexMark{Generation: 2, Resetting: true, Gap: store.IndexGap{Reason: store.GapRecreated, First: 5, Last: 5}}
	_, err := b.s.AdvanceIndex(ctx, b.indexMark(), mark, nil, nil, farEnd)
	succeeds(t, err)
	succeeds(t, b.s.ResetIndex(ctx, mark, func(address string) bool { return address != "past" && address != "tb::w::foreign" }, lowerFloor))
	b.wantWitnesses()
	b.wantRetryCounts(map[string]int{"past": 1, "nacked": 0, "tb::w::i": 1})
	for address, want := range map[string]int64{"tb::w::i": 4, "tb::w::foreign": 50} {
		if p, _, err := b.s.Pool(ctx, address); err != nil || p.Floor != want {
			t.Errorf("%s has the floor %d, %v; want %d", address, p.Floor, err, want)
		}
	}
}
