//go:build integration

package session_test

import (
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// audience is a gateway with listeners of the workspace w. They use no SDK.
type audience struct {
	*gatewaytest.Gateway
	t         *testing.T
	listeners map[string]*gatewaytest.Peer // by address
}

func newAudience(t *testing.T, userAgents []string) *audience {
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.UserAgents = userAgents })
	a := &audience{Gateway: g, t: t, listeners: map[string]*gatewaytest.Peer{}}
	a.listeners["ag::w::listener::1"] = gatewaytest.DialTaskAgent(t, g, "listener", "1").Peer
	return a
}

func (a *audience) userToken(user string, roles ...string) string {
	return a.Token(auth.Claims{Kind: auth.KindUser, User: user, Workspaces: []string{"w"}, Roles: roles})
}

func (a *audience) window(user, name string, roles ...string) *gatewaytest.TaskClient {
	init := gatewaytest.UserInit(user, name)
	init.Workspace = "w"
	window := &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(a.t, a.Addr, a.userToken(user, roles...), init), Name: "us::" + user + "::" + name}
	a.listeners[window.Name] = window.Peer
	return window
}

// want makes a report, and checks that each of the readers gets it once, and that no other listener gets it.
func (a *audience) want(from *gatewaytest.TaskClient, report *aetherv1.ProgressReport, readers string) {
	a.t.Helper()
	report.Summary = "report"
	from.Report(report)
	for name, listener := range a.listeners {
		// The reports of one session keep their order, and a recipient gets a report from any agent.
		from.Report(&aetherv1.ProgressReport{Summary: "end", Recipient: name})
		got := 0
		for u := update(listener); u.GetSummary() != "end"; u = update(listener) {
			if u.GetSummary() == "report" {
				got++
			}
		}
		if want := strings.Count(readers, name); got != want {
			a.t.Errorf("%s got the report {%v} of %s %d times, want %d", name, report, from.Name, got, want)
		}
	}
}

// assign creates a task, and returns a report of its handler.
func assign(creator, worker *gatewaytest.TaskClient, viewer string) *aetherv1.ProgressReport {
	creator.Create(&aetherv1.CreateTaskRequest{TaskType: "import", AssignmentMode: gatewaytest.Targeted, TargetAgentId: worker.Name, Viewer: viewer})
	assignment := worker.Assignment()
	return &aetherv1.ProgressReport{TaskId: assignment.GetTaskId(), Attempt: assignment.GetAttempt()}
}

func TestAmongUsersOnlyTheCreatorAndTheViewerGetAHandlersReport(t *testing.T) {
	t.Parallel()
	a := newAudience(t, nil)
	ann := a.window("ann", "1")
	a.window("ann", "2")
	a.window("annabel", "1")
	worker, agent := gatewaytest.DialTaskAgent(t, a.Gateway, "worker", "1"), gatewaytest.DialTaskAgent(t, a.Gateway, "creator", "1")
	a.want(worker, assign(agent, worker, ""), "ag::w::listener::1")
	a.want(worker, assign(agent, worker, "annabel"), "us::annabel::1")
	report := assign(ann, worker, "")
	a.want(worker, report, "ag::w::listener::1 us::ann::1 us::ann::2")
	report.Broadcast = true
	a.want(worker, report, "ag::w::listener::1 us::ann::1 us::ann::2 us::annabel::1")
	report.Recipient, report.Broadcast = "us::annabel", false
	a.want(worker, report, "us::annabel::1")
}

func TestWithoutUserAgentsPlainReportsReachAllUsers(t *testing.T) {
	t.Parallel()
	a := newAudience(t, nil)
	ann := a.window("ann", "1")
	a.window("bob", "1")
	worker := gatewaytest.DialTaskAgent(t, a.Gateway, "worker", "1")
	gatewaytest.AddRule(t, a.Gateway, policytest.Rule{Effect: "deny", Principal: "us::bob::*", Action: "send", Address: worker.Name, Grammar: "strict"})
	const all = "ag::w::listener::1 us::ann::1 us::bob::1"
	a.want(worker, &aetherv1.ProgressReport{}, all)
	a.want(worker, &aetherv1.ProgressReport{TaskId: assign(ann, worker, "").GetTaskId()}, all)
}

func TestWithUserAgentsAUserGetsThePlainReportsOfTheAgentsThatSheMayReach(t *testing.T) {
	t.Parallel()
	a := newAudience(t, []string{"w::open", "ag::w::account::{user}", "ag::w::team::{role}"})
	ann, bob := a.window("ann", "1", "hr"), a.window("bob", "1")
	agent := func(implementation, specifier string) *gatewaytest.TaskClient {
		return gatewaytest.DialTaskAgent(t, a.Gateway, implementation, specifier)
	}
	want := func(from *gatewaytest.TaskClient, users string) {
		t.Helper()
		a.want(from, &aetherv1.ProgressReport{}, "ag::w::listener::1 "+users)
	}
	want(agent("open", "1"), "us::ann::1 us::bob::1")
	want(gatewaytest.DialTaskWorker(t, a.Gateway, "open"), "us::ann::1 us::bob::1")
	want(agent("account", "bob"), "us::bob::1")
	want(agent("internal", "1"), "")

	team := agent("team", "hr")
	want(team, "us::ann::1")
	for window, token := range map[*gatewaytest.TaskClient]string{ann: a.userToken("ann"), bob: a.userToken("bob", "hr")} {
		window.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Reauthenticate{
			Reauthenticate: &aetherv1.Reauthenticate{Credentials: map[string]string{"authorization": "Bearer " + token}},
		}})
	}
	testwait.Eventually(t, "the renewals", func() bool { return a.Sessions.Stats().Reauthenticated.Load() == 2 })
	want(team, "us::bob::1")

	worker := gatewaytest.DialTaskWorker(t, a.Gateway, "reports")
	want(worker, "")
	remove := gatewaytest.AddRule(t, a.Gateway, policytest.Rule{Effect: "allow", Principal: "us::ann::*", Action: "send", Address: "tb::w::reports", Grammar: "strict"})
	want(worker, "us::ann::1")

	// The creator of a task still gets its reports when she may no longer reach its worker.
	ann.Create(&aetherv1.CreateTaskRequest{TaskType: "import", AssignmentMode: gatewaytest.Pooled, TargetImplementation: "reports"})
	report := &aetherv1.ProgressReport{TaskId: worker.Assignment().GetTaskId()}
	remove(a.Gateway)
	a.want(worker, report, "ag::w::listener::1 us::ann::1")
}

func TestReplyToMustBeTheSendersAddress(t *testing.T) {
	t.Parallel()
	a := newAudience(t, nil)
	ann, worker := a.window("ann", "1"), gatewaytest.DialTaskWorker(t, a.Gateway, "pool")
	echo := gatewaytest.DialTaskAgent(t, a.Gateway, "echo", "1")
	for _, sender := range []*gatewaytest.TaskClient{ann, worker} {
		request := func(replyTo string) string {
			m := gatewaytest.Chat(echo.Name, "request for "+replyTo, "r")
			m.Metadata = map[string]string{"reply-to": replyTo}
			return gatewaytest.SendCode(sender.Peer, m)
		}
		for _, forged := range []string{"event::w", "ga::w", "us::ann::2", "uw::ann::w", "tb::w::pool", echo.Name, sender.Name + " ", "no address"} {
			if code := request(forged); code != "ERR_PERMISSION_DENIED" {
				t.Errorf("%s with reply-to %q: got %q", sender.Name, forged, code)
			}
		}
		for _, own := range []string{sender.Name, ""} {
			if code := request(own); code != "" {
				t.Fatalf("%s with reply-to %q: got %s", sender.Name, own, code)
			}
			if got := string(echo.Message().GetPayload()); got != "request for "+own {
				t.Errorf("the agent got %q", got)
			}
		}
	}
}

func TestAUserCannotForgeTheEndOfATask(t *testing.T) {
	t.Parallel()
	a := newAudience(t, []string{"w::echo", "w::pool"})
	ann, worker := a.window("ann", "1"), gatewaytest.DialTaskWorker(t, a.Gateway, "pool")
	echo := gatewaytest.DialTaskAgent(t, a.Gateway, "echo", "1")
	send := func(sender *gatewaytest.TaskClient, to, subject string) string {
		m := gatewaytest.Chat(to, "{}", "r")
		m.Subject = subject
		return gatewaytest.SendCode(sender.Peer, m)
	}
	for _, subject := range []string{"task.completed", "task.failed", "task.cancelled", "task.rejected", "task.other"} {
		for _, to := range []string{echo.Name, "tb::w::pool"} {
			if code := send(ann, to, subject); code != "ERR_PERMISSION_DENIED" {
				t.Errorf("a user sends %s to %s: got %q", subject, to, code)
			}
		}
	}
	for _, to := range []string{echo.Name, "tb::w::pool"} {
		if code := send(ann, to, "tasks.create"); code != "" {
			t.Errorf("a user sends another subject to %s: got %s", to, code)
		}
	}
	if code := send(worker, echo.Name, "task.completed"); code != "" {
		t.Errorf("a worker forwards an end: got %s", code)
	}
}
