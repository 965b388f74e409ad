package census

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestUnservedWork(t *testing.T) {
	t.Parallel()
	queues := []store.TaskQueue{
		{Workspace: "w", Implementation: "pool", OldestReadyMS: 5},
		{Workspace: "w", Implementation: "served", OldestReadyMS: 1},
		{Workspace: "w", Implementation: "backoff", OldestMS: 1},
		{Workspace: "w", Implementation: "account", Target: "ag::w::account::later", OldestReadyMS: 9},
		{Workspace: "w", Target: "us::ann::tab", OldestReadyMS: 1},
		{Workspace: "w", Mode: store.TaskSelf, OldestReadyMS: 1},
	}
	backlogs := []*Backlog{
		{Address: "ag::w::account::served", Messages: 1, OldestMS: 1},
		{Address: "ag::w::account::first", Messages: 2, Retrying: 1, OldestMS: 2},
		{Address: "ag::w::retrying::1", Messages: 1, Retrying: 1, OldestMS: 1},
		{Address: "tb::w::jobs", Messages: 1, OldestMS: 7},
		{Address: "tb::w::busy", Messages: 1, OldestMS: 1, HasWorkers: true},
		{Address: "us::ann::closed", Messages: 1, OldestMS: 1},
		{Address: "event::*/0", Messages: 1, OldestMS: 1},
	}
	var got []string
	for _, u := range findUnserved(t.Context(), queues, backlogs, func(_ context.Context, a address.Address) bool {
		return a.Implementation() != "served" && a.Specifier() != "served"
	}) {
		got = append(got, fmt.Sprint(u.Address, " ", u.OldestMS))
	}
	if want := []string{"ag::w::account::first 2", "tb::w::pool 5", "tb::w::jobs 7"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestInventedPoolsCostBoundedLookups(t *testing.T) {
	t.Parallel()
	var queues []store.TaskQueue
	for i := range 2 * maxPoolLookups {
		queues = append(queues, store.TaskQueue{Workspace: "w", Implementation: fmt.Sprint("p", i), OldestReadyMS: 1})
	}
	if found := findUnserved(t.Context(), queues, nil, func(context.Context, address.Address) bool { return true }); len(found) != maxPoolLookups {
		t.Errorf("%d pools were looked up", len(found))
	}
}

func TestAFailedCountDoesNotReportThatAllWorkIsServed(t *testing.T) {
	t.Parallel()
	outage := errors.New("the store is away")
	for name, errs := range map[string]struct{ queues, backlogs error }{"queues": {queues: outage}, "backlogs": {backlogs: outage}} {
		c := New(Options{})
		defer c.Close()
		c.queues.count = func(context.Context) ([]store.TaskQueue, error) { return nil, errs.queues }
		c.backlogs.count = func(context.Context) (*Ranking, error) { return &Ranking{}, errs.backlogs }
		if _, _, err := c.Unserved(t.Context()); !errors.Is(err, outage) {
			t.Errorf("after a failed count of the %s, the error is %v", name, err)
		}
	}
}
