//go:build integration

package session_test

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func subjectFilter(kind string, subjects ...string) *aetherv1.TopicFilter {
	return &aetherv1.TopicFilter{TopicPrefix: kind, Subjects: subjects}
}

// filteredAgent connects an agent with filters.
func filteredAgent(t *testing.T, g *gatewaytest.Gateway, spec string, filters ...*aetherv1.TopicFilter) (*gatewaytest.Peer, error) {
	t.Helper()
	init := gatewaytest.AgentInit("w", "echo", spec)
	init.Delivery.Filters = filters
	return gatewaytest.Dial(t, g.Addr, g.AgentToken("w", "echo"), init)
}

// refilter replaces the filters and returns the error code, or "".
func refilter(t *testing.T, p *gatewaytest.Peer, o *aetherv1.DeliveryOptions) string {
	t.Helper()
	p.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_UpdateFilters{UpdateFilters: o}})
	p.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{
		ConnectionStatusRequest: &aetherv1.ConnectionStatusRequest{RequestId: "updated"},
	}})
	refusal := ""
	p.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetError().GetDetails()["frame"] == "update_filters" {
			refusal = m.GetError().GetCode()
		}
		return m.GetConnectionStatusResponse().GetRequestId() == "updated"
	})
	return refusal
}

func sendSubject(t *testing.T, from *gatewaytest.Peer, to, subject, text string) {
	t.Helper()
	m := gatewaytest.MessageFor(to, "w", text)
	m.Payload, m.Subject = []byte(text), subject
	if code := gatewaytest.SendCode(from, m); code != "" {
		t.Fatalf("%s: %s", text, code)
	}
}

func expectTexts(t *testing.T, p *gatewaytest.Peer, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if m := p.Message(); string(m.GetPayload()) != text {
			t.Fatalf("got %q, want %q", m.GetPayload(), text)
		}
	}
}

// The filters of a connect or an update are accepted or rejected as a whole. A session without
// filters gets everything. A resumed session has only the filters of its own init.
func TestFilters(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	_, err := filteredAgent(t, g, "bad", subjectFilter("ga", "a"), subjectFilter("pg", "a.b*"))
	if status.Code(err) != codes.InvalidArgument || !strings.Contains(err.Error(), "ERR_INVALID_FILTER: ") {
		t.Fatalf("got %v", err)
	}
	if _, err := filteredAgent(t, g, "bad"); err != nil { // the rejected connect left no lease
		t.Fatal(err)
	}
	from := bridge(t, g)
	init := gatewaytest.AgentInit("w", "echo", "old")
	init.Delivery = nil
	old := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), init)
	some, err := filteredAgent(t, g, "some", subjectFilter("ga", "order.*.created", "bill.#"))
	if err != nil {
		t.Fatal(err)
	}
	sendSubject(t, from, "ga::w", "order.v1.created", "1")
	sendSubject(t, from, "ga::w", "order.v1.gone", "2")
	expectTexts(t, some, "1")
	sendSubject(t, from, "ag::w::echo::some", "order.v1.gone", "to itself")
	own := some.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetMsg().GetDeliveryId() != 0 }).GetMsg()
	if string(own.GetPayload()) != "to itself" {
		t.Errorf("got %v", own)
	}
	some.Acknowledge(&aetherv1.DeliveryAck{UpTo: own.GetDeliveryId()})
	sendSubject(t, from, "ga::w", "bill", "3")
	expectTexts(t, some, "3")
	expectTexts(t, old, "1", "2", "3")

	client := aetherv1.AckMode_ACK_MODE_CLIENT
	for name, o := range map[string]*aetherv1.DeliveryOptions{
		"ERR_INVALID_FILTER":   {Filters: []*aetherv1.TopicFilter{subjectFilter("ga", "other"), subjectFilter("ga", "#.x")}},
		"ERR_INVALID_ARGUMENT": {AckMode: aetherv1.AckMode_ACK_MODE_AUTO},
	} {
		if code := refilter(t, some, o); code != name {
			t.Errorf("got %q, want %q", code, name)
		}
	}
	sendSubject(t, from, "ga::w", "other", "4")
	sendSubject(t, from, "ga::w", "bill", "5")
	expectTexts(t, some, "5") // the rejected updates changed nothing
	if code := refilter(t, some, &aetherv1.DeliveryOptions{AckMode: client, Filters: []*aetherv1.TopicFilter{subjectFilter("ga", "other")}}); code != "" {
		t.Fatal(code)
	}
	sendSubject(t, from, "ga::w", "bill", "6")
	sendSubject(t, from, "ga::w", "other", "7")
	expectTexts(t, some, "7")

	// A resumed session uses the filters of its new init.
	next := gatewaytest.AgentInit("w", "echo", "some")
	next.ResumeSessionId = some.SessionID()
	some = gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), next)
	sendSubject(t, from, "ga::w", "bill", "8")
	expectTexts(t, some, "8")
	expectTexts(t, old, "4", "5", "6", "7", "8")

	// A message with an invalid subject is not stored.
	for _, subject := range []string{"a..b", ".", "a.", strings.Repeat("a.", 20) + "a", strings.Repeat("x", 257)} {
		m := gatewaytest.MessageFor("ga::w", "w", "bad")
		m.Subject = subject
		if code := gatewaytest.SendCode(from, m); code != "ERR_INVALID_TOPIC" {
			t.Errorf("%.20q: %q", subject, code)
		}
	}
}

// A user's filters still apply after a workspace switch.
func TestFiltersSurviveAWorkspaceSwitch(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	from := bridge(t, g)
	init := gatewaytest.UserInit("u", "1")
	init.Workspace = "a"
	init.Delivery.Filters = []*aetherv1.TopicFilter{subjectFilter("gu", "mine"), subjectFilter("uw", "mine")}
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "a", "b"), init)
	for _, ws := range []string{"a", "b"} {
		if code := switched(t, user, ws, nil); code != "" {
			t.Fatal(code)
		}
		for _, to := range []string{"gu::" + ws, "uw::u::" + ws} {
			sendSubject(t, from, to, "foreign", "no")
			sendSubject(t, from, to, "mine", to)
			expectTexts(t, user, to)
		}
	}
}

// Observing a pool requires a rule. The observer sees every job that the rule and its filter allow,
// and consumes none.
func TestObserversOfWorkers(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	if _, err := filteredAgent(t, g, "eye", subjectFilter("tb")); status.Code(err) != codes.PermissionDenied {
		t.Fatalf("without a rule: %v", err)
	}
	remove := gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "ag::w::echo::eye", Action: "observe", Address: "tb::w::i", Grammar: "strict"})
	if _, err := filteredAgent(t, g, "other", subjectFilter("tb")); status.Code(err) != codes.PermissionDenied {
		t.Fatalf("by the rule of another: %v", err)
	}
	eye, err := filteredAgent(t, g, "eye", subjectFilter("tb", "job.#"))
	if err != nil {
		t.Fatal(err)
	}
	worker := gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "i", Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "i"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
	from := bridge(t, g)
	sendSubject(t, from, "tb::w::i", "job.v1", "1")
	sendSubject(t, from, "tb::w::i", "other", "2")
	sendSubject(t, from, "tb::w::j", "job.v1", "3") // no rule
	sendSubject(t, from, "tb::w::i", "job.v2", "4")
	expectTexts(t, worker, "1", "2", "4")
	m := eye.Message()
	if string(m.GetPayload()) != "1" || m.GetDeliveryId() != 0 || m.GetTopic() != "tb::w::i" || m.GetSubject() != "job.v1" || m.Position == nil {
		t.Fatalf("got %v", m)
	}
	expectTexts(t, eye, "4")
	remove(g)
	if err := g.Router.Rules().Refresh(t.Context()); err != nil {
		t.Fatal(err)
	}
	sendSubject(t, from, "tb::w::i", "job.v1", "5")
	if code := refilter(t, eye, &aetherv1.DeliveryOptions{Filters: []*aetherv1.TopicFilter{subjectFilter("tb")}}); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("an update without a rule: %q", code)
	}
	if code := refilter(t, eye, &aetherv1.DeliveryOptions{}); code != "" {
		t.Error(code)
	}
	sendSubject(t, from, "ga::w", "", "6")
	expectTexts(t, eye, "6")
}

// Filters apply to messages from any gateway. An engine resumes at its position on another gateway,
// also past filtered messages.
func TestFiltersOnTwoGateways(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	from := bridge(t, c.A)
	some, err := filteredAgent(t, c.B, "some", subjectFilter("ga", "order.#"))
	if err != nil {
		t.Fatal(err)
	}
	sendSubject(t, from, "ga::w", "bill", "1")
	sendSubject(t, from, "ga::w", "order.v1", "2")
	expectTexts(t, some, "2")

	token := c.A.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Workspaces: []string{"w"}, Spec: "*"})
	engine := func(g *gatewaytest.Gateway, old *gatewaytest.Peer, filters ...*aetherv1.TopicFilter) *gatewaytest.Peer {
		return gatewaytest.MustDial(t, g.Addr, token, &aetherv1.InitConnection{
			Identity:        &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: "1"}},
			ResumeSessionId: old.SessionID(),
			Delivery:        &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, Filters: filters},
		})
	}
	e := engine(c.B, nil, subjectFilter("event", "order.#"))
	sendSubject(t, from, "event::w", "order.v1", "3")
	sendSubject(t, from, "event::w", "bill", "4")
	sendSubject(t, from, "event::w", "order.v1", "5")
	sendSubject(t, from, "event::w", "bill", "6")
	expectTexts(t, e, "3")
	m := e.Message()
	if string(m.GetPayload()) != "5" {
		t.Fatalf("got %v", m)
	}
	e.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	sendSubject(t, from, "event::w", "order.v1", "7") // this came through the tail, so 6 has too
	expectTexts(t, e, "7")
	e = engine(c.A, e)
	expectTexts(t, e, "7")
	sendSubject(t, from, "event::w", "bill", "8")
	expectTexts(t, e, "8")
}

// An operator can filter an observed address by subject.
func TestTailBySubject(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	tail := func(subjects ...string) (grpc.ServerStreamingClient[adminv1.TailResponse], error) {
		st, err := op.Tail(gatewaytest.Within(t, waitLimit), &adminv1.TailRequest{Address: "ga::w", Subjects: subjects})
		if err == nil {
			_, err = st.Recv()
		}
		return st, err
	}
	for _, bad := range [][]string{{"a", "b*"}, numbered(33)} {
		if _, err := tail(bad...); status.Code(err) != codes.InvalidArgument {
			t.Errorf("%.40q: %v", bad, err)
		}
	}
	st, err := tail("order.#", "bill.*")
	if err != nil {
		t.Fatal(err)
	}
	from := bridge(t, g)
	for subject, text := range map[string]string{"": "no", "other": "no", "bill": "no"} {
		sendSubject(t, from, "ga::w", subject, text)
	}
	sendSubject(t, from, "ga::w", "bill.v1", "1")
	sendSubject(t, from, "ga::w", "order", "2")
	for _, want := range []string{"1", "2"} {
		r, err := st.Recv()
		if err != nil || string(r.GetMessage().GetPayload()) != want || r.GetDropped() != 0 {
			t.Fatalf("%v, %v", r, err)
		}
	}
}

func numbered(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprint("s", i)
	}
	return list
}
