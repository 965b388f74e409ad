package create_test

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// noMembers is a router in which no user is a member of a workspace.
type noMembers struct{ task.Router }

func (noMembers) Decide(p *acl.Principal, to address.Address) acl.Decision {
	return acl.DecideWith(p, to, nil, nil)
}

func TestRejectedViewerOrNotifyCreatesNothing(t *testing.T) {
	configure := func(o *task.Options) { o.Router = noMembers{o.Router} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		replica := boss.Caller
		replica.Replica = true
		for text, bad := range map[string]struct {
			by   *access.Caller
			r    *request
			code wireerr.Code
		}{
			`viewer is "us::ann"`:        {&boss.Caller, &request{Viewer: "us::ann"}, wireerr.InvalidArgument},
			`viewer is "*"`:              {&boss.Caller, &request{Viewer: "*"}, wireerr.InvalidArgument},
			"viewer is only for tasks":   {&boss.Caller, &request{Viewer: "ann", Call: &aetherv1.CallRequest{}}, wireerr.InvalidArgument},
			`viewer: user "ann" is not`:  {&boss.Caller, &request{Viewer: "ann"}, wireerr.PermissionDenied},
			"viewer: a user may name":    {tasktest.Person("bob"), &request{Viewer: "ann"}, wireerr.PermissionDenied},
			"notify is only for tasks":   {&boss.Caller, &request{Notify: true, Call: &aetherv1.CallRequest{}}, wireerr.InvalidArgument},
			"notify: the address ta::":   {&boss.Node.NewSession("ta::w::i::1").Caller, &request{Notify: true}, wireerr.InvalidArgument},
			"notify: the address":        {&replica, &request{Notify: true}, wireerr.InvalidArgument},
			"notify: orc::i::1 has no a": {&boss.Node.NewSession("orc::i::1").Caller, &request{Notify: true}, wireerr.InvalidArgument},
		} {
			bad.r.AssignmentMode, bad.r.TargetAgentId = targeted, echo
			_, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), bad.by, bad.r)
			if err == nil || err.Code != bad.code || !strings.HasPrefix(err.Message, text) {
				t.Errorf("got %v, want %s", err, text)
			}
		}
		if n, err := c.Store.CountTasks(t.Context(), store.TaskFilter{}, 10); n != 0 || err != nil {
			t.Errorf("%d tasks, %v", n, err)
		}
	})
}

// onlyAnnAndBob is a router in which a rule denies every other user.
type onlyAnnAndBob struct{ task.Router }

func (onlyAnnAndBob) Decide(p *acl.Principal, to address.Address) acl.Decision {
	switch to.UserID() {
	case "":
		return acl.DecideWith(p, to, nil, nil)
	case "ann", "bob":
		return acl.Decision{Allowed: true}
	}
	return acl.Decision{Reason: acl.ReasonRule}
}

func TestRejectedWatchersCreateNothing(t *testing.T) {
	configure := func(o *task.Options) { o.Router = onlyAnnAndBob{o.Router} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		watchedBy := func(watchers ...string) *request { return &request{Viewer: "ann", Watchers: watchers} }
		most := strings.Fields(strings.Repeat("bob role::staff ", 8))
		for text, bad := range map[string]struct {
			by   *access.Caller
			r    *request
			code wireerr.Code
		}{
			"watchers: the task needs a viewer": {&boss.Caller, &request{Watchers: []string{"bob"}}, wireerr.InvalidArgument},
			"watchers are only for tasks":       {&boss.Caller, &request{Watchers: []string{"bob"}, Call: &aetherv1.CallRequest{}}, wireerr.InvalidArgument},
			"watchers has 17 entries":           {&boss.Caller, watchedBy(append(most, "bob")...), wireerr.InvalidArgument},
			`watchers has "us::bob"`:            {&boss.Caller, watchedBy("bob", "us::bob"), wireerr.InvalidArgument},
			`watchers has ""`:                   {&boss.Caller, watchedBy(""), wireerr.InvalidArgument},
			`watchers has "*"`:                  {&boss.Caller, watchedBy("*"), wireerr.InvalidArgument},
			`watchers has "role::"`:             {&boss.Caller, watchedBy("role::"), wireerr.InvalidArgument},
			`watchers has "role::a\n"`:          {&boss.Caller, watchedBy("role::a\n"), wireerr.InvalidArgument},
			"watchers: a rule denies it":        {&boss.Caller, watchedBy("role::staff", "bob", "eve"), wireerr.PermissionDenied},
			"watchers: a user may name none":    {tasktest.Person("ann"), watchedBy("role::staff"), wireerr.PermissionDenied},
		} {
			bad.r.AssignmentMode, bad.r.TargetAgentId = targeted, echo
			_, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), bad.by, bad.r)
			if err == nil || err.Code != bad.code || !strings.HasPrefix(err.Message, text) {
				t.Errorf("got %v, want %s", err, text)
			}
		}
		if n, err := c.Store.CountTasks(t.Context(), store.TaskFilter{}, 10); n != 0 || err != nil {
			t.Errorf("%d tasks, %v", n, err)
		}
		tasktest.CreateTask(t, boss, watchedBy(most...))
	})
}

func TestPrivateReportIsStoredWithItsHeartbeat(t *testing.T) {
	configure := func(o *task.Options) { o.Emit = func(address.Address, *envelope.Envelope, func(*wireerr.Error)) {} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		turns, id := boss.Node.Tasks.Turns, tasktest.CreateTask(t, boss, &request{Viewer: "ann", Notify: true})
		owned, _, _ := turns.Owned(t.Context(), id, boss.Identity, 0)
		turns.Report(&aetherv1.ProgressReport{TaskId: id, Recipient: "us::ann"}, owned)
		time.Sleep(2 * time.Second)
		reports, err := c.Store.PrivateReports(t.Context(), []string{id})
		if beat := tasktest.Stored(t, c, id).HeartbeatAt; err != nil || len(reports) != 1 || beat.IsZero() {
			t.Errorf("%d reports and the heartbeat %v, %v", len(reports), beat, err)
		}
	})
}
