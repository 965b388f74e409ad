package limits

import (
	"errors"
	"fmt"
	"testing"
	"time"
)

// After a switch, the session counts only in the new workspace, on all gateways. A rejected or
// cancelled switch changes nothing.
func TestSessionCountFollowsASwitch(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Workspace: Rate{Messages: 10}, WorkspaceSessions: 2})
	var open []*Account
	for i := range 2 {
		open = append(open, w.open(i, Party{Identity: fmt.Sprint("v", i), Workspace: "v"}))
	}
	a := w.open(0, Party{Identity: "us::u::1", Workspace: "w"})
	open = append(open, a)
	var limitErr *SessionsError
	if _, err := a.Move(t.Context(), "v"); !errors.As(err, &limitErr) || limitErr.Scope != Workspace || limitErr.Limit != 2 {
		t.Fatalf("a switch to a full workspace: %v", err)
	}
	moving, err := a.Move(t.Context(), "x")
	if err != nil {
		t.Fatal(err)
	}
	moving.Cancel()
	open[0].Close()
	w.advance(200 * time.Millisecond)
	if moving, err = a.Move(t.Context(), "v"); err != nil {
		t.Fatal(err)
	}
	moving.Commit()
	w.advance(200 * time.Millisecond)
	for in, room := range map[string]bool{"v": false, "w": true} {
		b, err := w.gateways[1].Open(t.Context(), Party{Identity: "x", Workspace: in})
		if (err == nil) != room {
			t.Errorf("another session in %s: %v", in, err)
		}
		b.Close()
	}
	for v := range 100 {
		if !a.Take("v", 1).Throttled {
			continue
		}
		if v < 5 {
			t.Errorf("throttled after %d sends", v)
		}
		break
	}
	if !a.Take("v", 1).Throttled {
		t.Error("the new workspace's rate does not apply")
	}
	if a.Take("w", 1).Throttled {
		t.Error("sends in the new workspace count in the old one")
	}
	for _, a := range open {
		a.Close()
	}
	w.advance(5 * time.Second)
	for i, l := range w.gateways {
		if n := len(l.buckets); n != 0 {
			t.Errorf("gateway %d keeps %d buckets", i, n)
		}
	}
}

// A session may end during a switch.
func TestMoveAndClose(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{WorkspaceSessions: 1})
	a := w.open(0, Party{Identity: "i", Workspace: "w"})
	moving, err := a.Move(t.Context(), "v")
	if err != nil {
		t.Fatal(err)
	}
	a.Close()
	moving.Commit()
	if _, err := a.Move(t.Context(), "v"); !errors.Is(err, ErrClosed) {
		t.Errorf("a move of a closed account: %v", err)
	}
	w.advance(2 * time.Second)
	if n := len(w.gateways[0].buckets); n != 0 {
		t.Errorf("%d buckets remain", n)
	}
	var none *Account
	if moving, err = none.Move(t.Context(), "v"); err != nil {
		t.Error(err)
	}
	moving.Commit()
	moving.Cancel()
}
