package orchestrator

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

// newStore returns an embedded store that closes with the test.
func newStore(t *testing.T, now func() time.Time) *sqlite.Store {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	t.Cleanup(func() { _ = file.Close() })
	s, err := sqlite.Open(context.Background(), file, sqlite.Options{Now: now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// A workspace's own entry takes precedence over the default one, and a registration reaches the
// other gateway.
func TestRegistryFindsEntriesOnEveryGateway(t *testing.T) {
	t.Parallel()
	s := newStore(t, time.Now)
	here, there := NewRegistry(s, s, nil), NewRegistry(s, s, nil)
	defer here.Close()
	defer there.Close()
	changed := make(chan struct{}, 16)
	there.OnChange(func() { changed <- struct{}{} })
	await := func(found func() bool) {
		t.Helper()
		for !found() {
			select {
			case <-changed:
			case <-time.After(testtier.HangGuard):
				t.Fatal("the other registry did not get the change")
			}
		}
	}
	ctx := context.Background()
	for _, bad := range []store.Implementation{{}, {Name: "echo"}, {Name: "echo", Profile: "*"}} {
		if _, err := here.Put(ctx, bad); !errors.Is(err, ErrEntry) {
			t.Errorf("%+v: %v", bad, err)
		}
	}
	if !here.Empty() {
		t.Error("an invalid entry was stored")
	}
	for _, i := range []store.Implementation{{Name: "echo", Profile: "all"}, {Name: "echo", Workspace: "w", Profile: "mine", Overridable: []string{"b", "a", "b"}}} {
		if _, err := here.Put(ctx, i); err != nil {
			t.Fatal(err)
		}
	}
	if i, ok := here.Find("echo", "w"); !ok || i.Profile != "mine" || len(i.Overridable) != 2 {
		t.Errorf("Put is not visible at once: %+v, %v", i, ok)
	}
	await(func() bool { i, ok := there.Find("echo", "w"); return ok && i.Profile == "mine" })
	if i, ok := there.Find("echo", "v"); !ok || i.Profile != "all" {
		t.Errorf("in another workspace: %+v, %v", i, ok)
	}
	if _, ok := there.Find("other", "w"); ok {
		t.Error("an unknown implementation is found")
	}
	if _, err := here.Remove(ctx, "echo", ""); err != nil {
		t.Fatal(err)
	}
	await(func() bool { _, ok := there.Find("echo", "v"); return !ok })
	if _, err := here.Remove(ctx, "echo", ""); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("removed again: %v", err)
	}
	if list, err := there.List(ctx); err != nil || len(list) != 1 {
		t.Errorf("%v, %v", list, err)
	}
}

type implementations = store.Implementations

// slowFirstRead is a registry store whose first read blocks until resume is closed, and returns
// no entries.
type slowFirstRead struct {
	implementations
	reads  atomic.Int32
	resume chan struct{}
	put    store.Implementation
}

func (s *slowFirstRead) PutImplementation(_ context.Context, i store.Implementation) (store.Implementation, error) {
	s.put = i
	return i, nil
}

func (s *slowFirstRead) Implementations(context.Context) ([]store.Implementation, int64, error) {
	if s.reads.Add(1) > 1 {
		return []store.Implementation{s.put}, 2, nil
	}
	<-s.resume
	return nil, 1, nil
}

func TestASlowRefreshDoesNotUndoAPut(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slowFirstRead{resume: make(chan struct{})}
		r := NewRegistry(s, nil, nil)
		defer r.Close()
		synctest.Wait()
		go func() {
			if _, err := r.Put(t.Context(), store.Implementation{Name: "echo", Profile: "local"}); err != nil {
				t.Error(err)
			}
		}()
		synctest.Wait()
		close(s.resume)
		synctest.Wait()
		if _, ok := r.Find("echo", "w"); !ok {
			t.Error("the registry has lost the entry")
		}
	})
}
