//go:build integration

package postgres_test

import (
	"errors"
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
