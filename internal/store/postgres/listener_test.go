//go:build integration

package postgres_test

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const hangGuard = testtier.HangGuard

// changeAndAwait overrides a membership through there, and waits until a follower of here reads
// it.
func changeAndAwait(t *testing.T, here, there *postgres.Store, changed <-chan struct{}, user string) (after time.Duration) {
	t.Helper()
	ctx := context.Background()
	if err := there.OverrideMembership(ctx, user, "w", store.OverrideOut); err != nil {
		t.Fatal(err)
	}
	return awaitMembership(t, here, changed, user)
}

func awaitMembership(t *testing.T, here *postgres.Store, changed <-chan struct{}, user string) (after time.Duration) {
	t.Helper()
	began := time.Now()
	end := time.After(hangGuard)
	for {
		select {
		case <-changed:
		case <-end:
			t.Fatal("the feed sent no signal for the change")
		}
		if list, err := here.MembershipsOf(context.Background(), user); err == nil && len(list) == 1 {
			return time.Since(began)
		}
	}
}

// A change by one gateway is signalled to another.
func TestFeedOfAnotherGateway(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	here, there := open(t, url, postgres.Options{}), open(t, url, postgres.Options{})
	changed, stop := here.Follow(store.SubjectMembers)
	defer stop()
	for i := range 5 {
		t.Log(changeAndAwait(t, here, there, changed, fmt.Sprint("u", i)))
	}
}

// endListeners terminates a database's listening connections, as a restart would.
func endListeners(t *testing.T, url string) {
	t.Helper()
	err := postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error {
		var ended int
		for deadline := time.Now().Add(hangGuard); ended == 0 && time.Now().Before(deadline); {
			err := db.QueryRowContext(ctx, `select count(pg_terminate_backend(pid)) from pg_stat_activity
				where datname = current_database() and application_name = 'aether-gateway changes'`).Scan(&ended)
			if err != nil {
				return err
			}
		}
		if ended == 0 {
			return fmt.Errorf("no listener")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// A change during the loss of the listening connection is still signalled.
func TestFeedLosesItsConnection(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	here, there := open(t, url, postgres.Options{}), open(t, url, postgres.Options{})
	changed, stop := here.Follow(store.SubjectMembers)
	defer stop()
	for i := range 5 {
		endListeners(t, url)
		t.Log(changeAndAwait(t, here, there, changed, fmt.Sprint("u", i)))
	}
}

// A change made while the database is unreachable is signalled after the outage.
func TestFeedBehindABlackHole(t *testing.T) {
	t.Parallel()
	db := withTables(t)
	proxy := faultproxy.New(t, fmt.Sprintf("127.0.0.1:%d", db.Port()))
	url := strings.Replace(db.URL(), fmt.Sprint(":", db.Port(), "/"), fmt.Sprint(":", proxy.Port(), "/"), 1)
	here := openImpatient(t, url, postgres.Options{Timeout: time.Second})
	there := open(t, db.URL(), postgres.Options{})
	changed, stop := here.Follow(store.SubjectMembers)
	defer stop()
	t.Log(changeAndAwait(t, here, there, changed, "before"))
	proxy.Blackhole(true)
	if err := there.OverrideMembership(context.Background(), "within", "w", store.OverrideOut); err != nil {
		t.Fatal(err)
	}
	if _, err := here.MembershipsOf(context.Background(), "within"); err == nil {
		t.Fatal("a read succeeded through the black hole")
	}
	proxy.Blackhole(false)
	proxy.Cut()
	t.Log(awaitMembership(t, here, changed, "within"))
	t.Log(changeAndAwait(t, here, there, changed, "after"))
}

// The feed recovers after a restart of the database.
func TestFeedOfARestartedDatabase(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	here, there := open(t, db.URL(), postgres.Options{}), open(t, db.URL(), postgres.Options{})
	changed, stop := here.Follow(store.SubjectMembers)
	defer stop()
	for i := range 2 {
		t.Log(changeAndAwait(t, here, there, changed, fmt.Sprint("u", i)))
		db.Kill()
		db.Start()
	}
	t.Log(changeAndAwait(t, here, there, changed, "last"))
}
