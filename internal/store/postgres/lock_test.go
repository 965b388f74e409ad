//go:build integration

package postgres_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Only one gateway holds the exclusive lock, even across a restart of the database. Another can
// take it after the release.
func TestExclusiveGatewayLock(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	one, two := open(t, db.URL(), postgres.Options{}), open(t, db.URL(), postgres.Options{})
	first, err := one.LockSingleGateway(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := two.LockSingleGateway(ctx); !errors.Is(err, postgres.ErrDatabaseInUse) {
		t.Fatalf("a second gateway got %v", err)
	}
	db.Kill()
	db.Start()
	taken := func(s *postgres.Store) (*postgres.GatewayLock, error) {
		t.Helper()
		deadline := time.Now().Add(30 * time.Second)
		for {
			a, err := s.LockSingleGateway(ctx)
			if err == nil || errors.Is(err, postgres.ErrDatabaseInUse) {
				return a, err
			}
			if time.Now().After(deadline) {
				t.Fatal(err)
			}
		}
	}
	// The first gateway to ask after the restart gets the lock. If that is the second one, the
	// first must report the loss.
	if second, err := taken(two); err == nil {
		select {
		case <-first.Lost():
		case <-time.After(30 * time.Second):
			t.Fatal("the first gateway did not report the loss of its lock")
		}
		_ = second.Close()
	}
	_ = first.Close()
	third, err := taken(two)
	if err != nil {
		t.Fatalf("the lock was not released: %v", err)
	}
	_ = third.Close()
}

// Shared locks coexist. A shared lock and an exclusive one exclude each other.
func TestSharedGatewayLock(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	db := withTables(t)
	one, two := open(t, db.URL(), postgres.Options{}), open(t, db.URL(), postgres.Options{})
	first, err := one.LockSharedGateway(ctx)
	if err != nil {
		t.Fatal(err)
	}
	second, err := two.LockSharedGateway(ctx)
	if err != nil {
		t.Fatal(err)
	}
	_ = first.Close()
	if _, err := one.LockSingleGateway(ctx); !errors.Is(err, postgres.ErrDatabaseInUse) {
		t.Fatalf("an exclusive lock beside a shared one: %v", err)
	}
	_ = second.Close()
	exclusive, err := one.LockSingleGateway(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := two.LockSharedGateway(ctx); !errors.Is(err, postgres.ErrDatabaseInUse) {
		t.Fatalf("a shared lock beside an exclusive one: %v", err)
	}
	_ = exclusive.Close()
}
