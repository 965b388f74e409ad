//go:build integration

package tables

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// singleStatements is a [DB] that counts its statements, and has no transactions.
type singleStatements struct {
	DB
	Writer
	count int
}

func (s *singleStatements) Write(_ context.Context, _ string, fn func(Writer) error) error {
	return fn(s)
}

func (s *singleStatements) Exec(string, ...any) (int64, error) {
	s.count++
	return 1, nil
}

func TestSwapWithAWitnessIsOneStatement(t *testing.T) {
	t.Parallel()
	db := new(singleStatements)
	rows := New(db, Options{Now: time.Now, WritableWith: true})
	swapped, err := rows.SwapPool(t.Context(), &store.PoolState{}, &store.PoolState{Floor: 1}, store.LogRef{Generation: 1})
	if !swapped || err != nil || db.count != 1 {
		t.Errorf("swapped %v in %d statements: %v", swapped, db.count, err)
	}
}
