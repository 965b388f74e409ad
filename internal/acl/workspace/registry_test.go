package workspace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// losses records the losses that a registry reports.
func losses(s *Registry) *[]string {
	var events []string
	s.OnLoss(func(l Loss) {
		if l.User != "" {
			events = append(events, fmt.Sprint("out ", l.User, " ", l.Workspace))
			return
		}
		events = append(events, fmt.Sprint("lost ", l.Workspace, " ", s.Exists(l.Workspace)))
	})
	return &events
}

func TestRegistryFollowsTheStore(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	kept := openStore(t)
	s, auto := New(Options{Workspaces: kept, AutoCreate: false}), New(Options{Workspaces: kept, AutoCreate: true})
	events := losses(s)
	check := func(s *Registry, name string, generation uint32, exists bool) {
		t.Helper()
		if e, ok := s.Check(name); e != generation || ok != exists {
			t.Errorf("%q: generation %d, exists %v", name, e, ok)
		}
	}
	refresh := func() {
		t.Helper()
		if err := errors.Join(s.Refresh(ctx), auto.Refresh(ctx)); err != nil {
			t.Fatal(err)
		}
	}
	refresh()
	check(s, "w", 0, false)
	check(auto, "w", 0, true)
	if err := s.Ensure(ctx, "w", "o"); !errors.Is(err, ErrNotFound) {
		t.Errorf("ensured: %v", err)
	}
	if err := auto.Ensure(ctx, "w", "o"); err != nil {
		t.Errorf("not ensured: %v", err)
	}
	check(s, "w", 0, false)
	refresh()
	check(s, "w", 0, true)
	if s.Deleted([]byte("w"), 0) || s.Deleted([]byte("unknown"), 0) {
		t.Error("an existing or unknown workspace counts as deleted")
	}
	if _, err := kept.DeleteWorkspace(ctx, "w"); err != nil {
		t.Fatal(err)
	}
	refresh()
	check(s, "w", 0, false)
	check(auto, "w", 0, false) // also with AutoCreate
	if !s.Deleted([]byte("w"), 0) || s.Deleted([]byte("w"), 1) {
		t.Error("Deleted is wrong for the deleted generation or the next one")
	}
	if want := []string{"lost w false"}; !slices.Equal(*events, want) {
		t.Errorf("%q, want %q", *events, want)
	}
	var rest *store.CooldownError
	if err := auto.Ensure(ctx, "w", "o"); !errors.As(err, &rest) {
		t.Errorf("a recently deleted name: %v", err)
	}
}

// A row that replaces a generation reports its loss first. An older row changes nothing.
func TestLossIsReportedBeforeTheNextGeneration(t *testing.T) {
	t.Parallel()
	s := New(Options{Workspaces: openStore(t), AutoCreate: false})
	events := losses(s)
	at := time.UnixMilli(1)
	s.Apply(store.Workspace{Name: "w", CreatedAt: at})
	s.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: at})
	s.Apply(store.Workspace{Name: "w", CreatedAt: at, DeletedAt: at})
	s.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: at})
	if generation, exists := s.Check("w"); generation != 1 || !exists {
		t.Errorf("generation %d, exists %v", generation, exists)
	}
	s.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: at, DeletedAt: at})
	s.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: at})
	if generation, exists := s.Check("w"); generation != 1 || exists {
		t.Errorf("a deleted workspace: generation %d, exists %v", generation, exists)
	}
	// The first row of a later generation is no loss.
	s.Apply(store.Workspace{Name: "v", Generation: 2, CreatedAt: at})
	if want := []string{"lost w false", "lost w false"}; !slices.Equal(*events, want) {
		t.Errorf("%q, want %q", *events, want)
	}
}

// listedSpaces and listedMembers are stores that only list changes.
type (
	spaceStore  = store.Workspaces
	memberStore = store.Members

	listedSpaces struct {
		spaceStore
		list    []store.Workspace
		onQuery func()
	}
	listedMembers struct {
		memberStore
		list    []store.Membership
		onQuery func()
	}
)

func (l *listedSpaces) WorkspaceChanges(_ context.Context, cursor store.Cursor, limit int) ([]store.Workspace, store.Cursor, error) {
	l.onQuery()
	return after(l.list, cursor, limit)
}

func (l *listedMembers) MembershipChanges(_ context.Context, cursor store.Cursor, limit int) ([]store.Membership, store.Cursor, error) {
	l.onQuery()
	return after(l.list, cursor, limit)
}

func after[T any](all []T, cursor store.Cursor, limit int) ([]T, store.Cursor, error) {
	if int(cursor) > len(all) {
		return nil, cursor, store.ErrCursor
	}
	page := all[cursor:min(int(cursor)+limit, len(all))]
	return page, cursor + store.Cursor(len(page)), nil
}

// A replaced or restored database is loaded as a whole. The old cache stays in force meanwhile.
func TestReplacedDatabaseIsReloaded(t *testing.T) {
	t.Parallel()
	ctx, at := context.Background(), time.UnixMilli(1)
	for _, auto := range []bool{false, true} {
		none := func() {}
		spaces := &listedSpaces{onQuery: none, list: []store.Workspace{
			{Name: "kept", Generation: 1, CreatedAt: at},
			{Name: "gone", CreatedAt: at},
			{Name: "older", Generation: 2, CreatedAt: at},
			{Name: "deleted", CreatedAt: at, DeletedAt: at},
		}}
		members := &listedMembers{onQuery: none, list: []store.Membership{
			{User: "out", Workspace: "kept", Override: store.OverrideOut},
			{User: "in", Workspace: "kept", Override: store.OverrideIn},
			{User: "later", Workspace: "kept", Override: store.OverrideIn},
		}}
		s := New(Options{Workspaces: spaces, AutoCreate: auto, Members: members})
		m := s.Members()
		refresh := func() {
			t.Helper()
			if err := errors.Join(s.Refresh(ctx), m.Refresh(ctx)); err != nil {
				t.Fatal(err)
			}
		}
		refresh()
		events := losses(s)
		spaces.list = []store.Workspace{{Name: "kept", Generation: 1, CreatedAt: at}, {Name: "older", Generation: 1, CreatedAt: at}}
		members.list = []store.Membership{{User: "out", Workspace: "kept", Override: store.OverrideOut}, {User: "later", Workspace: "kept", Override: store.OverrideOut}}
		spaces.onQuery = func() {
			if generation, exists := s.Check("kept"); generation != 1 || !exists {
				t.Errorf("meanwhile: generation %d, exists %v", generation, exists)
			}
			if !m.Barred("out", "kept") {
				t.Error("a removed user is admitted during the reload")
			}
		}
		members.onQuery = spaces.onQuery
		refresh()
		slices.Sort(*events)
		want := []string{"lost gone false", "lost older true", "out later kept"}
		if auto { // with AutoCreate, the unknown name exists in the same generation
			want = []string{"lost older true", "out later kept"}
		}
		if !slices.Equal(*events, want) {
			t.Errorf("%q, want %q", *events, want)
		}
		for name, want := range map[string]state{"kept": {1, true}, "gone": {0, auto}, "older": {1, true}, "deleted": {0, auto}} {
			if generation, exists := s.Check(name); generation != want.generation || exists != want.exists {
				t.Errorf("%s: generation %d, exists %v", name, generation, exists)
			}
		}
		if !m.Barred("out", "kept") || m.InWorkspace("in", "kept") || m.InWorkspace("later", "kept") {
			t.Error("members are not those of the new database")
		}
	}
}

func TestChecksAllocateNothing(t *testing.T) {
	kept := openStore(t)
	s := New(Options{Workspaces: kept, AutoCreate: false})
	s.Apply(store.Workspace{Name: "workspace", CreatedAt: time.UnixMilli(1)})
	m := s.Members()
	m.users.set(store.Membership{User: "u", Workspace: "workspace", Override: store.OverrideIn})
	name, set := []byte("workspace"), acl.Workspaces("workspace")
	allocs := testing.AllocsPerRun(100, func() {
		if _, exists := s.Check("workspace"); !exists || s.Deleted(name, 0) || m.removed("u", name) || !m.InWorkspace("u", "workspace") || !m.InAny("u", set) {
			t.Error("the workspace or the member is missing")
		}
	})
	if allocs != 0 {
		t.Errorf("%v allocations", allocs)
	}
}

func TestInvalidChangesAreRejected(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	kept := openStore(t)
	r := New(Options{Workspaces: kept, Members: kept})
	if _, _, err := r.Create(ctx, "w", "test"); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"", "a b", "receiver0", "a::b", "*", "\xff"} {
		if _, _, err := r.Create(ctx, name, "test"); err == nil {
			t.Errorf("%q was created", name)
		}
		if err := r.SetOverride(ctx, name, "u", store.OverrideIn); err == nil {
			t.Errorf("%q has a member", name)
		}
		if err := r.SetOverride(ctx, "w", name, store.OverrideIn); err == nil && name != "receiver0" {
			t.Errorf("%q is a member", name)
		}
	}
	for what, err := range map[string]error{
		"delete": r.Delete(ctx, "nowhere"), "rule": r.SetOverride(ctx, "nowhere", "u", store.OverrideIn),
	} {
		if !errors.Is(err, ErrNotFound) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := r.ListMembers(ctx, "nowhere", "", 10); !errors.Is(err, ErrNotFound) {
		t.Errorf("members: %v", err)
	}
	list, err := kept.Workspaces(ctx)
	if err != nil || len(list) != 1 {
		t.Errorf("there are %v, %v", list, err)
	}
	if _, err := New(Options{}).List(ctx); !errors.Is(err, ErrNoStore) {
		t.Errorf("without a store: %v", err)
	}
}
