//go:build integration

package admin_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// Any gateway reports the sessions and counters of all gateways.
func TestOverviewOfAllGateways(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	for i, g := range []*gatewaytest.Gateway{c.A, c.B, c.B} {
		gatewaytest.MustDial(t, g.Addr, c.Token, gatewaytest.AgentInit("w", "echo", fmt.Sprint(i)))
	}
	user := c.User(t, c.A)
	for i := range 20 {
		user.Send(gatewaytest.Chat(gatewaytest.Echo, "hello", fmt.Sprint(i)))
	}
	for range 20 {
		user.Receipt()
	}
	gatewaytest.CatchUp(t, c.B)
	op := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	o, err := op.Overview(gatewaytest.Within(t, waitLimit), &adminv1.OverviewRequest{})
	if err != nil || len(o.GetGateways()) != 2 || len(o.GetUnanswered()) != 0 || o.GetAtMs() == 0 {
		t.Fatalf("%v, %v", o, err)
	}
	agents, users, stored := int64(0), int64(0), uint64(0)
	for _, g := range o.GetGateways() {
		if g.GetInstance() == "" || !g.GetReady() {
			t.Errorf("not described: %v", g)
		}
		stored += g.GetStored()
		sum := int64(0)
		for _, n := range g.GetSessions() {
			sum += n.GetCount()
			switch {
			case n.GetKind() == "agent" && n.GetWorkspace() == "w":
				agents += n.GetCount()
			case n.GetKind() == "user" && n.GetWorkspace() == "w":
				users += n.GetCount()
			default:
				t.Errorf("unexpected session count: %v", n)
			}
		}
		if sum != g.GetSessionCount() {
			t.Errorf("%d sessions are counted, %d in all", sum, g.GetSessionCount())
		}
	}
	if agents != 3 || users != 1 || stored < 20 {
		t.Errorf("%d agents, %d users, %d messages", agents, users, stored)
	}
	if len(o.GetBusiest()) == 0 || o.GetBusiest()[0].GetTopic() != gatewaytest.Echo || o.GetRate() <= 0 {
		t.Errorf("busiest: %v at %v", o.GetBusiest(), o.GetRate())
	}
}

// The overview shows the last known state of each dependency. A long or malformed reason does not
// hide the rest.
func TestOverviewShowsDependencies(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) {
		o.State = func() (bool, []*adminv1.Dependency) {
			list := []*adminv1.Dependency{{Name: "postgres", Reason: strings.Repeat("ü\xff", 500)}}
			for i := range 1000 {
				list = append(list, &adminv1.Dependency{Name: fmt.Sprint("log partition ", i), Ok: true})
			}
			return false, list
		}
	})
	o, err := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops")).Overview(gatewaytest.Within(t, waitLimit), &adminv1.OverviewRequest{})
	if err != nil || len(o.GetGateways()) != 1 {
		t.Fatalf("%v, %v", o, err)
	}
	parts := o.GetGateways()[0].GetDependencies()
	if o.GetGateways()[0].GetReady() || len(parts) != 100 || parts[0].GetOk() || !parts[1].GetOk() || len(parts[0].GetReason()) > 200 {
		t.Errorf("%v", o.GetGateways()[0])
	}
}

// An observer of a workspace sees the messages to all its addresses. An observer of progress sees
// only progress.
func TestTailOfAWorkspace(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	tail := func(r *adminv1.TailRequest) adminv1.Admin_TailClient {
		st, err := op.Tail(gatewaytest.Within(t, waitLimit), r)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := st.Recv(); err != nil {
			t.Fatal(err)
		}
		return st
	}
	here, picked := tail(&adminv1.TailRequest{Workspace: "w"}), tail(&adminv1.TailRequest{Workspace: "w", Subjects: []string{"order.#"}})
	progress := tail(&adminv1.TailRequest{OnlyProgress: true})

	other := gatewaytest.MustDial(t, g.Addr, g.UserToken("v", "x"), gatewaytest.UserInit("v", "1"))
	other.Send(gatewaytest.Chat("ag::x::i::s", "elsewhere", "r"))
	other.Receipt()
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	want := []string{"ag::w::i::s", "tb::w::i", "us::u::2", "ga::w"}
	for i, to := range want {
		frame := gatewaytest.Chat(to, "here", fmt.Sprint(i))
		if to == "ga::w" {
			frame.Subject = "order.created"
		}
		user.Send(frame)
		user.Receipt()
	}
	var got []string
	for range want {
		r, err := here.Recv()
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, r.GetMessage().GetTopic())
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("of the workspace: %q", got)
	}
	if r, err := picked.Recv(); err != nil || r.GetMessage().GetTopic() != "ga::w" {
		t.Errorf("by subject: %v, %v", r, err)
	}
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("x", "i"), gatewaytest.AgentInit("x", "i", "s"))
	gatewaytest.Report(agent, &aetherv1.ProgressReport{Summary: "half way"})
	if r, err := progress.Recv(); err != nil || r.GetMessage().GetProgress().GetSummary() != "half way" {
		t.Errorf("progress: %v, %v", r, err)
	}

	for _, bad := range []*adminv1.TailRequest{
		{}, {Address: "ga::w", Workspace: "w"}, {Address: "ga::w", OnlyProgress: true}, {Workspace: "a b"}, {Workspace: "w", Subjects: []string{"#.a"}},
	} {
		st, err := op.Tail(gatewaytest.Within(t, waitLimit), bad)
		if err == nil {
			_, err = st.Recv()
		}
		if status.Code(err) != codes.InvalidArgument {
			t.Errorf("%v: %v", bad, err)
		}
	}
}

type fakeConsole struct {
	operator, user string
	full           bool
}

func (k *fakeConsole) Keep(operator, user string) (string, int64, error) {
	if k.full {
		return "", 0, errors.New("full")
	}
	k.operator, k.user = operator, user
	return "code", 1, nil
}

func (k *fakeConsole) Addr() (string, bool) { return "127.0.0.1:8080", true }

func (k *fakeConsole) PublicURL() string { return "" }

// Only an operator can pass credentials to a browser, and only up to the limit.
func TestOpenConsole(t *testing.T) {
	t.Parallel()
	k := &fakeConsole{}
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.Console = k })
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	r, err := op.OpenConsole(gatewaytest.Within(t, waitLimit), &adminv1.OpenConsoleRequest{OperatorCredential: "a", UserCredential: "b"})
	if err != nil || r.GetCode() != "code" || r.GetHttpAddr() == "" || !r.GetTls() || k.operator != "a" || k.user != "b" {
		t.Errorf("%v, %v, kept %+v", r, err, k)
	}
	for _, bad := range []*adminv1.OpenConsoleRequest{{}, {UserCredential: strings.Repeat("x", 17<<10)}} {
		if _, err := op.OpenConsole(gatewaytest.Within(t, waitLimit), bad); status.Code(err) != codes.InvalidArgument {
			t.Errorf("%v", err)
		}
	}
	k.full = true
	if _, err := op.OpenConsole(gatewaytest.Within(t, waitLimit), &adminv1.OpenConsoleRequest{UserCredential: "b"}); status.Code(err) != codes.ResourceExhausted {
		t.Errorf("full: %v", err)
	}
	agent := gatewaytest.Operator(t, g.Addr, g.AgentToken("w", "i"))
	if _, err := agent.OpenConsole(gatewaytest.Within(t, waitLimit), &adminv1.OpenConsoleRequest{UserCredential: "b"}); status.Code(err) != codes.PermissionDenied {
		t.Errorf("an agent: %v", err)
	}
	none := gatewaytest.Start(t)
	op = gatewaytest.Operator(t, none.Addr, none.OperatorToken("ops"))
	if _, err := op.OpenConsole(gatewaytest.Within(t, waitLimit), &adminv1.OpenConsoleRequest{UserCredential: "b"}); status.Code(err) != codes.FailedPrecondition {
		t.Errorf("without a console: %v", err)
	}
}
