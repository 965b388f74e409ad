package storetest

import (
	"errors"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var poolTests = []test{
	{"a pool keeps every field", poolKeepsEveryField},
	{"changes of a pool exclude each other", poolChangesAreSerial},
	{"a pool is swapped only from its stored state, and in its own log", poolIsSwapped},
	{"a failed change of a pool is undone", failedPoolChangeIsUndone},
	{"retries of a pool are selected by due time and holder", poolRetriesAreSelected},
	{"retries are replaced, removed and expired", retriesAreKept},
	{"a commit stores the retries that it passes", commitPastRetries},
	{"consumptions have each address's own position and retries", consumptionsAreOwn},
	{"only unused pools expire", onlyUnusedPoolsExpire},
}

const poolAddress = "tb::w::i"

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equals(t *testing.T, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func keepPool(*store.PoolState, store.PoolRetries) error { return nil }

func poolKeepsEveryField(t *testing.T, b *fixture) {
	ctx := t.Context()
	if err := b.s.ChangePool(ctx, poolAddress, nil, keepPool); !errors.Is(err, store.ErrNotFound) {
		t.Fatalf("an absent pool: %v", err)
	}
	want := store.PoolState{
		Address: poolAddress, Workspace: "w", Durable: true, Floor: -1, SkipFrom: 5, SkipTo: 1<<63 - 1, GraceUntilMS: 7, RewoundMS: 8,
		Members: []store.PoolMember{{Gateway: "b", Workers: 2, Healthy: 1, InFlight: 3, Claims: []byte{0, 255}}, {Gateway: "a"}},
	}
	succeeds(t, b.s.ChangePool(ctx, poolAddress, &store.PoolState{}, func(p *store.PoolState, _ store.PoolRetries) error {
		*p = want
		return nil
	}))
	got, _, err := b.s.Pool(ctx, poolAddress)
	succeeds(t, err)
	want.WrittenMS = got.WrittenMS
	equals(t, got, want)
	list, err := b.s.ListPools(ctx, "", 10)
	succeeds(t, err)
	equals(t, list, []store.PoolState{want})
	gateways, err := b.s.PoolGateways(ctx)
	succeeds(t, err)
	equals(t, gateways, []string{"a", "b"})
	counts, err := b.s.CountDurablePools(ctx)
	succeeds(t, err)
	equals(t, counts, map[string]int64{"w": 1})
}

func poolChangesAreSerial(t *testing.T, b *fixture) {
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			err := b.s.ChangePool(t.Context(), poolAddress, &store.PoolState{Floor: 100}, func(p *store.PoolState, _ store.PoolRetries) error {
				p.Floor++
				return nil
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	p, _, err := b.s.Pool(t.Context(), poolAddress)
	succeeds(t, err)
	equals(t, p.Floor, int64(108))
}

func poolIsSwapped(t *testing.T, b *fixture) {
	ctx := t.Context()
	_, err := b.s.AdvanceIndex(ctx, store.IndexMark{}, store.IndexMark{Generation: 2, Position: 5}, nil, nil, 0)
	succeeds(t, err)
	var stored *store.PoolState
	succeeds(t, b.s.ChangePool(ctx, poolAddress, &store.PoolState{Workspace: "w"}, func(p *store.PoolState, _ store.PoolRetries) error {
		stored, p.Members, p.WrittenMS = p, []store.PoolMember{{Gateway: "a", Workers: 1}}, 1
		return nil
	}))
	swap := func(from store.PoolState, raise int64, log store.LogRef, want bool) {
		t.Helper()
		to := from
		to.Floor += raise
		swapped, err := b.s.SwapPool(ctx, &from, &to, log)
		succeeds(t, err)
		equals(t, swapped, want)
		if want {
			stored = &to
		}
		got, _, err := b.s.Pool(ctx, poolAddress)
		succeeds(t, err)
		equals(t, got, *stored)
	}
	const far = 1 << 40
	for _, differ := range []func(*store.PoolState){
		func(p *store.PoolState) { p.Address += "2" },
		func(p *store.PoolState) { p.Durable = true },
		func(p *store.PoolState) { p.Floor++ },
		func(p *store.PoolState) { p.GraceUntilMS++ },
		func(p *store.PoolState) { p.RewoundMS++ },
		func(p *store.PoolState) { p.Version++ },
		func(p *store.PoolState) { p.WrittenMS++ },
		func(p *store.PoolState) {
			p.Members = []store.PoolMember{{Gateway: "a", Workers: 1, Claims: []byte{1}}}
		},
	} {
		other := *stored
		differ(&other)
		swap(other, far, logOf(2, 1, 10), false)
		swap(other, 0, store.LogRef{}, false)
	}
	swap(*stored, far, logOf(1, 1, 10), false)
	swap(*stored, 0, store.LogRef{}, true)
	swap(*stored, far, store.LogRef{}, true)
	swap(*stored, far, logOf(2, far, 20), true)
	b.wantWitnesses(logOf(2, far, 20))
}

func failedPoolChangeIsUndone(t *testing.T, b *fixture) {
	err := b.s.ChangePool(t.Context(), poolAddress, &store.PoolState{}, func(_ *store.PoolState, r store.PoolRetries) error {
		return errors.Join(r.Change([]store.Retry{{Position: 1}}, nil), errors.New("stop"))
	})
	if err == nil {
		t.Fatal("no error")
	}
	_, found, err := b.s.Pool(t.Context(), poolAddress)
	succeeds(t, err)
	rows, err := b.s.Retries(t.Context(), poolAddress)
	succeeds(t, err)
	if found || len(rows) > 0 {
		t.Errorf("found %v, retries %v", found, rows)
	}
}

func poolRetriesAreSelected(t *testing.T, b *fixture) {
	rows := []store.Retry{{Position: 1, DueMS: 300}, {Position: 2, DueMS: 100}, {Position: 3}, {Position: 4}, {Position: 5, DueMS: 200, Holder: "h"}}
	var due, held []store.Retry
	var summary store.RetrySummary
	succeeds(t, b.s.ChangePool(t.Context(), poolAddress, &store.PoolState{}, func(_ *store.PoolState, r store.PoolRetries) error {
		var errs [4]error
		errs[0] = r.Change(rows, nil)
		due, errs[1] = r.Due(100, 2)
		held, errs[2] = r.Held()
		summary, errs[3] = r.Summary(100)
		return errors.Join(errs[:]...)
	}))
	equals(t, due, rows[1:3])
	equals(t, held, rows[4:])
	equals(t, summary, store.RetrySummary{Count: 5, Due: 3, NextMS: 200})
	succeeds(t, b.s.ChangePool(t.Context(), poolAddress, nil, func(_ *store.PoolState, r store.PoolRetries) error { return r.Change(nil, nil) }))
	p, _, err := b.s.Pool(t.Context(), poolAddress)
	succeeds(t, err)
	equals(t, p.Version, int64(1))
}

func retriesAreKept(t *testing.T, b *fixture) {
	const address = "ag::w::i::a"
	ctx := t.Context()
	full := store.Retry{Position: 7, Nacks: 1, Crashes: 2, Unhandled: 5, Suspicion: 2, Loss: 3, Delivered: true, Sender: 1<<32 - 1, DueMS: 9, Holder: "h", Consumer: "c", DoneAhead: 4}
	succeeds(t, b.s.ChangeRetries(ctx, store.LogRef{}, address, []store.Retry{{Position: 7}, {Position: 8}, {Position: 0}}, nil))
	succeeds(t, b.s.ChangeRetries(ctx, store.LogRef{}, address, []store.Retry{full}, []uint64{8, 99}))
	got, err := b.s.Retries(ctx, address)
	succeeds(t, err)
	equals(t, got, []store.Retry{{Position: 0}, full})
	waiting, err := b.s.WaitingAddresses(ctx, "ag::", "", 10)
	succeeds(t, err)
	equals(t, waiting, []string{address})
	for _, step := range []struct {
		age  time.Duration
		want int64
	}{{time.Hour, 0}, {-time.Hour, 2}} {
		n, err := b.s.ExpireRetries(ctx, b.now().Add(-step.age))
		succeeds(t, err)
		equals(t, n, step.want)
	}
}

func consumptionsAreOwn(t *testing.T, b *fixture) {
	ctx := t.Context()
	b.commit(at("zero", "zero", 0, 1), at("both", "both", 9, 1), at("other", "foreign", 5, 1))
	for _, address := range []string{"both", "retries"} {
		succeeds(t, b.s.ChangeRetries(ctx, store.LogRef{}, address, []store.Retry{{Position: 3}, {Position: 4}}, nil))
	}
	got, err := b.s.Consumptions(ctx, []string{"zero", "both", "retries", "foreign", "other", "both"})
	succeeds(t, err)
	equals(t, got, map[string]store.Consumption{
		"zero": {Known: true}, "both": {Position: 9, Known: true, HasRetries: true}, "retries": {HasRetries: true}, "foreign": {}, "other": {},
	})
	if got, err := b.s.Consumptions(ctx, nil); len(got) > 0 || err != nil {
		t.Errorf("no addresses: %v, %v", got, err)
	}
	if _, err := b.s.Consumptions(ctx, []string{"zero", "\x00"}); !errors.Is(err, store.ErrText) {
		t.Errorf("a zero byte: %v, want ErrText", err)
	}
}

func commitPastRetries(t *testing.T, b *fixture) {
	var asked []int64
	commit := func(position, epoch uint64, retry store.Retry, remove ...uint64) error {
		return b.s.CommitPast(t.Context(), at("a", "a", position, epoch), func(stored int64) []store.Retry {
			asked = append(asked, stored)
			return []store.Retry{retry}
		}, remove...)
	}
	succeeds(t, commit(5, 2, store.Retry{Position: 3}))
	succeeds(t, commit(9, 2, store.Retry{Position: 7}))
	succeeds(t, commit(20, 1, store.Retry{Position: 15}, 3)) // fenced
	if commit(30, 2, store.Retry{Position: 25, Holder: "\xff"}) == nil {
		t.Error("a retry that cannot be stored is no error")
	}
	equals(t, asked, []int64{-1, 5, 9})
	b.want("a", "a", 9, 2)
	got, err := b.s.Retries(t.Context(), "a")
	succeeds(t, err)
	equals(t, got, []store.Retry{{Position: 3}, {Position: 7}})
	succeeds(t, commit(9, 2, store.Retry{Position: 7}, 3))
	got, err = b.s.Retries(t.Context(), "a")
	succeeds(t, err)
	equals(t, got, []store.Retry{{Position: 7}})
}

func onlyUnusedPoolsExpire(t *testing.T, b *fixture) {
	for address, p := range map[string]*store.PoolState{
		"tb::w::durable": {Durable: true}, "tb::w::member": {Members: []store.PoolMember{{Gateway: "a"}}}, "tb::w::unused": {},
	} {
		succeeds(t, b.s.ChangePool(t.Context(), address, p, keepPool))
	}
	n, err := b.s.ExpirePools(t.Context(), b.now().Add(time.Hour))
	succeeds(t, err)
	list, err := b.s.ListPools(t.Context(), "", 10)
	succeeds(t, err)
	if n != 1 || slices.ContainsFunc(list, func(p store.PoolState) bool { return p.Address == "tb::w::unused" }) {
		t.Errorf("%d expired, left: %v", n, list)
	}
}

func poolsEndWithWorkspace(t *testing.T, b *fixture) {
	ctx := t.Context()
	_, _, err := b.s.CreateWorkspace(ctx, "w", "test")
	succeeds(t, err)
	succeeds(t, b.s.ChangePool(ctx, "tb::w2::i", &store.PoolState{Workspace: "w2"}, keepPool))
	succeeds(t, b.s.ChangePool(ctx, poolAddress, &store.PoolState{Workspace: "w", Durable: true}, func(_ *store.PoolState, r store.PoolRetries) error {
		return r.Change([]store.Retry{{Position: 1}}, nil)
	}))
	_, err = b.s.DeleteWorkspace(ctx, "w")
	succeeds(t, err)
	list, err := b.s.ListPools(ctx, "", 10)
	succeeds(t, err)
	if len(list) != 1 || list[0].Workspace != "w2" {
		t.Errorf("left: %v", list)
	}
	_, err = b.s.PurgeWorkspaces(ctx)
	succeeds(t, err)
	rows, err := b.s.Retries(ctx, poolAddress)
	succeeds(t, err)
	equals(t, len(rows), 0)
}
