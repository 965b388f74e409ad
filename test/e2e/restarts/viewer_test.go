//go:build integration

package restarts

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

// viewer is a user's window. It follows each task whose id it receives, until that task ends.
type viewer struct {
	*client.Client
	dir string // of the diary
}

func (s *studio) connectViewer(i int) {
	t, user, v := s.t, users[i], &viewer{dir: s.Dir}
	var err error
	v.Client, err = client.Connect(t.Context(), client.Options{
		Addr: s.gateways[i].GRPC, Others: []string{s.gateways[1-i].GRPC}, Identity: client.User(user, "tab"), Workspace: workspace,
		Token: s.Token(t, auth.Claims{Kind: auth.KindUser, User: user, Workspaces: []string{workspace}}),
		OnNotice: func(n client.Notice) {
			if change, ok := n.(client.TaskChanged); ok && change.Status.Over() {
				// The test fails if the diary lacks the end.
				go v.ended(t.Context(), change.ID, change.Subscription, outcome{change.Status, change.Reason})
			}
		},
	})
	must(t, err)
	t.Cleanup(func() { _ = v.Close(t.Context()) })
	s.viewers[user] = v.Client
	s.clients.Go(func() {
		for m := range v.Messages(t.Context()) {
			settle(m, v.follow(t.Context(), string(m.Payload)))
		}
	})
}

// follow subscribes to a task. It reads the task only once, in case that has already ended.
func (v *viewer) follow(ctx context.Context, id string) error {
	const descendants = false
	subscription, err := v.FollowTask(ctx, id, descendants)
	if err != nil {
		return err
	}
	task, err := v.Task(ctx, id)
	if err != nil || !task.Status.Over() {
		return err
	}
	return v.ended(ctx, id, subscription, outcome{task.Status, task.Reason})
}

// ended records an end. It also unsubscribes, because a session has a limit of subscriptions.
func (v *viewer) ended(ctx context.Context, id, subscription string, end outcome) error {
	err := note(v.dir, event{Kind: viewed, Task: id, Outcome: end})
	return errors.Join(err, v.UnfollowTask(ctx, id, subscription))
}
