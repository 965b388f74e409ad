//go:build integration

package jobs

import (
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// The client is offline during the calls, so only the SDK can have rejected them.
func TestBadIdentifiersAndPayloadsAreRejectedBeforeTheWire(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		c, ctx := d.connect(client.Options{Identity: d.agent("a")}), bounded(t)
		goOffline(t, c)
		keys := c.Keys(client.KeySpace{})
		create := func(s client.TaskSpec) error { return errorOf(c.CreateTask(ctx, s)) }
		issue := func(g client.GrantTerms) error { return errorOf(c.IssueGrant(ctx, "ann", g)) }
		calls := map[string]func(s string) error{
			"task key":      func(s string) error { return create(client.TaskSpec{Key: s}) },
			"task type":     func(s string) error { return create(client.TaskSpec{Type: s}) },
			"task target":   func(s string) error { return create(client.TaskSpec{For: s}) },
			"task pool":     func(s string) error { return create(client.TaskSpec{Pool: s}) },
			"task metadata": func(s string) error { return create(client.TaskSpec{Metadata: map[string]string{"k": s}}) },
			"launch params": func(s string) error { return create(client.TaskSpec{LaunchParams: map[string]string{s: "v"}}) },
			"get task":      func(s string) error { return errorOf(c.Task(ctx, s)) },
			"complete task": func(s string) error { return errorOf(c.CompleteTask(ctx, s)) },
			"follow task":   func(s string) error { return errorOf(c.FollowTask(ctx, s, false)) },
			"unfollow task": func(s string) error { return c.UnfollowTask(ctx, "t", s) },
			"list tasks":    func(s string) error { _, _, err := c.Tasks(ctx, client.TaskFilter{Type: s}); return err },
			"get key":       func(s string) error { return errorOf(keys.Get(ctx, s)) },
			"put key":       func(s string) error { return keys.Put(ctx, s, nil, 0) },
			"key space": func(s string) error {
				return c.Keys(client.KeySpace{Scope: client.ScopeUser, User: s}).Delete(ctx, "k")
			},
			"purge":        func(s string) error { return errorOf(c.PurgeIdentity(ctx, s)) },
			"checkpoint":   func(s string) error { return c.SaveCheckpoint(ctx, s, nil, 0) },
			"checkpoints":  func(s string) error { return errorOf(c.Checkpoints(ctx, s)) },
			"progress":     func(s string) error { return c.Report(ctx, client.Progress{State: s}) },
			"delegate":     func(s string) error { return errorOf(c.IssueGrant(ctx, s, client.GrantTerms{})) },
			"grant terms":  func(s string) error { return issue(client.GrantTerms{Addresses: []string{s}}) },
			"derive grant": func(s string) error { return errorOf(c.DeriveGrant(ctx, s, "ann", client.GrantTerms{})) },
			"revoke grant": func(s string) error { return errorOf(c.RevokeGrant(ctx, s)) },
		}
		want := func(name string, err error, codes ...client.Code) {
			t.Helper()
			e, ok := errors.AsType[*client.Error](err)
			if !ok || e.Retryable || e.Code != codes[0] && e.Code != codes[len(codes)-1] {
				t.Errorf("%s: got %.200v, want a final %v", name, err, codes)
			}
		}
		huge := strings.Repeat("x", 5<<20)
		for name, call := range calls {
			want(name, call("café"[:4]), client.CodeInvalidArgument)
			want(name, call(huge), client.CodeInvalidArgument, client.CodePayloadTooLarge)
		}
		want("task payload", create(client.TaskSpec{Payload: []byte(huge)}), client.CodePayloadTooLarge)
		want("value", keys.Put(ctx, "k", []byte(huge), 0), client.CodePayloadTooLarge)
		want("checkpoint data", c.SaveCheckpoint(ctx, "k", []byte(huge), 0), client.CodePayloadTooLarge)

		c.online()
		must(t, keys.Put(ctx, "k", []byte("v"), 0)) // it waits for the session
		session := c.Session().ID
		want("task payload", create(client.TaskSpec{Payload: []byte(huge)}), client.CodePayloadTooLarge)
		want("task key", calls["task key"]("café"[:4]), client.CodeInvalidArgument)
		if must(t, create(client.TaskSpec{})); c.Session().ID != session {
			t.Error("a rejected call broke the session")
		}
	})
}

func errorOf[T any](_ T, err error) error { return err }
