//go:build integration

package postgres_test

import (
	"cmp"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

func TestTransactionThatBeginsWithAPipelineIsAtomic(t *testing.T) {
	t.Parallel()
	s, failure := open(t, withTables(t).URL(), postgres.Options{}), errors.New("the caller gives up")
	step := func(statement string) tables.Step { return tables.Step{Bulk: &tables.Bulk{Rows: statement}, N: 1} }
	add := step(`insert into kv_accounts (account, keys, bytes) values ('a', 1, 0) on conflict (account) do update set keys = kv_accounts.keys + 1`)
	for _, c := range []struct {
		name  string
		run   func(tables.Writer) error
		err   error
		added int64
	}{
		{"without a statement", func(tables.Writer) error { return nil }, nil, 0},
		{"rolled back", func(w tables.Writer) error { return errors.Join(w.Pipeline(add), w.Pipeline(add), failure) }, failure, 0},
		{"with an ignored error", func(w tables.Writer) error {
			_ = w.Pipeline(add, step(`select 1 / (keys - keys) from kv_accounts`))
			return nil
		}, pgx.ErrTxCommitRollback, 0},
		{"after a pipeline that could not be prepared", func(w tables.Writer) error {
			_ = w.Pipeline(step(`select from absent`))
			return errors.Join(w.Pipeline(add), failure)
		}, failure, 0},
		{"committed", func(w tables.Writer) error { return errors.Join(w.Pipeline(add), w.Pipeline(add)) }, nil, 2},
	} {
		err := s.DB().Transact(t.Context(), "test", c.run)
		keys, _, countErr := s.CountKV(t.Context(), "a")
		if !errors.Is(err, c.err) || keys != c.added || countErr != nil {
			t.Errorf("%s: %v; it has added %d, %v", c.name, err, keys, countErr)
		}
	}
}

func TestSwapDoesNotWaitForALockedKey(t *testing.T) {
	t.Parallel()
	s, swap := open(t, withTables(t).URL(), postgres.Options{}), store.KVSwap{Key: "k", Expected: []byte("old"), Value: []byte("new")}
	err := s.ChangeKV(t.Context(), swap.Space, swap.Key, swap.Account, func(time.Time, *store.KVRow) (store.KVChange, error) {
		return store.KVChange{Verb: store.KVPut, Value: swap.Expected}, nil
	})
	err = errors.Join(err, s.ChangeKV(t.Context(), swap.Space, swap.Key, swap.Account, func(time.Time, *store.KVRow) (store.KVChange, error) {
		if swapped, err := s.SwapKV(t.Context(), swap); swapped || err != nil {
			t.Errorf("while another transaction has the key: %t, %v", swapped, err)
		}
		return store.KVChange{}, nil
	}))
	if swapped, swapErr := s.SwapKV(t.Context(), swap); !swapped || errors.Join(err, swapErr) != nil {
		t.Errorf("afterwards: %t, %v, %v", swapped, err, swapErr)
	}
}

func TestLockedKeyOrAccountDelaysOnlyItsOwnChange(t *testing.T) {
	t.Parallel()
	s := open(t, withTables(t).URL(), postgres.Options{Timeout: time.Minute})
	appendTo := func(account, key string, decided func()) error {
		return s.ChangeKV(t.Context(), store.KVSpace{}, key, store.KVAccount{Name: account}, func(_ time.Time, row *store.KVRow) (store.KVChange, error) {
			decided()
			return store.KVChange{Verb: store.KVPut, Value: append(cmp.Or(row, &store.KVRow{}).Value, 'x')}, nil
		})
	}
	if err := appendTo("busy", "locked", func() {}); err != nil {
		t.Fatal(err)
	}
	var delayed sync.WaitGroup
	var ofKey, ofAccount error
	err := s.DB().Transact(t.Context(), "test", func(w tables.Writer) error {
		_, keyErr := w.Exec(`update kv set value = 'y' where key = 'locked'`)
		_, accountErr := w.Exec(`update kv_accounts set keys = keys where account = 'busy'`)
		decided := make(chan struct{})
		delayed.Go(func() { ofKey = appendTo("busy", "locked", func() {}) })
		delayed.Go(func() { ofAccount = appendTo("busy", "new", sync.OnceFunc(func() { close(decided) })) })
		<-decided
		return errors.Join(keyErr, accountErr, appendTo("other", "free", func() {}))
	})
	delayed.Wait()
	row, _, readErr := s.GetKV(t.Context(), store.KVSpace{}, "locked")
	keys, _, countErr := s.CountKV(t.Context(), "busy")
	if err := errors.Join(err, ofKey, ofAccount, readErr, countErr); err != nil || string(row.Value) != "yx" || keys != 2 {
		t.Errorf("the key has %q, and the account %d keys: %v", row.Value, keys, err)
	}
}
