//go:build integration

package orchestrator_test

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// 200 senders on two gateways write to one offline agent. That causes one launch, and the agent
// gets all messages. If the orchestrator disconnects before the agent connects, another one gets
// the launch at once as a second attempt, and the first token becomes invalid.
func TestManySendersCauseOneLaunch(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	gatewaytest.Register(t, c.A, "echo", "process")
	first := gatewaytest.DialOrchestrator(t, c.B, "1", "process")
	const senders = 200
	var all sync.WaitGroup
	for i := range senders {
		g := []*gatewaytest.Gateway{c.A, c.B}[i%2]
		all.Go(func() {
			user, err := gatewaytest.Dial(t, g.Addr, g.UserToken(fmt.Sprint("u", i), "w"), gatewaytest.UserInit(fmt.Sprint("u", i), "1"))
			// On a busy machine, this many connects can delay the gateway's heartbeat to Redis.
			for deadline := time.Now().Add(waitLimit); status.Code(err) == codes.Unavailable && time.Now().Before(deadline); {
				user, err = gatewaytest.Dial(t, g.Addr, g.UserToken(fmt.Sprint("u", i), "w"), gatewaytest.UserInit(fmt.Sprint("u", i), "1"))
			}
			if err != nil {
				t.Error(err)
				return
			}
			user.Send(gatewaytest.Chat(gatewaytest.Echo, fmt.Sprint(i), "r"))
			user.Receipt()
		})
	}
	a := gatewaytest.NextAssignment(first)
	if a.GetAssignedTo() != gatewaytest.Echo || a.GetProfile() != "process" || a.GetLaunchParams()["model"] != "m" || a.GetWorkspace() != "w" || a.GetSpecifier() != "1" || a.GetTargetImplementation() != "echo" {
		t.Errorf("assigned %v", a)
	}
	all.Wait()
	second := gatewaytest.DialOrchestrator(t, c.A, "2", "*")
	first.Cut()
	b := gatewaytest.NextAssignment(second)
	if b.GetTaskId() != a.GetTaskId() || b.GetLaunchParams()["auth_token"] == a.GetLaunchParams()["auth_token"] {
		t.Errorf("assigned again: %s after %s", b.GetTaskId(), a.GetTaskId())
	}
	if _, err := gatewaytest.DialLaunched(t, c.A, a); status.Code(err) != codes.Unauthenticated {
		t.Errorf("the first token: %v", err)
	}
	other := proxyOf(b)
	other.Specifier = "2"
	if _, err := gatewaytest.DialLaunched(t, c.A, other); status.Code(err) != codes.PermissionDenied {
		t.Errorf("another identity: %v", err)
	}
	agent, err := gatewaytest.DialLaunched(t, c.B, b)
	if err != nil {
		t.Fatal(err)
	}
	config := agent.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetConfig() != nil }).GetConfig()
	if tc := config.GetTaskContext(); tc["task_id"] != b.GetTaskId() || tc["lp.model"] != "m" || tc["specifier"] != "1" || tc["profile"] != "process" || tc["lp.auth_token"] != "" {
		t.Errorf("told %v", tc)
	}
	seen := map[string]bool{}
	for range senders {
		m := agent.Message()
		seen[m.GetSourceTopic()] = true
		agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	}
	if len(seen) != senders {
		t.Errorf("messages of %d senders", len(seen))
	}
	// A task that the agent creates is a child of its launch.
	works := &gatewaytest.TaskClient{Peer: agent}
	if child := works.Get(works.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.SelfAssign}).GetTaskId()); child.GetParentTaskId() != b.GetTaskId() {
		t.Errorf("a child of the launch: %v", child)
	}
	if n := c.A.Orchestration.Stats().Started.Load() + c.B.Orchestration.Stats().Started.Load(); n != 1 {
		t.Errorf("%d starts", n)
	}
}

func proxyOf(a *aetherv1.TaskAssignment) *aetherv1.TaskAssignment {
	return &aetherv1.TaskAssignment{
		TaskId: a.GetTaskId(), Workspace: a.GetWorkspace(), TargetImplementation: a.GetTargetImplementation(), Specifier: a.GetSpecifier(), LaunchParams: a.GetLaunchParams(),
	}
}

// A worker that ends its stream completes its launch; a later message launches it again.
func TestCompletedLaunchIsFollowedByAnother(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	gatewaytest.Register(t, g, "echo", "process")
	orc := gatewaytest.DialOrchestrator(t, g, "1", "process")
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("watch"))
	last := ""
	for i := range 3 {
		user.Send(gatewaytest.Chat(gatewaytest.Echo, fmt.Sprint(i), "r"))
		user.Receipt()
		a := gatewaytest.NextAssignment(orc)
		if a.GetTaskId() == last {
			t.Fatalf("round %d: the same launch again", i)
		}
		last = a.GetTaskId()
		claims := &gatewaytest.TaskClient{Peer: orc, N: 100 * i}
		for range 2 { // the worker reports twice that it is running
			gatewaytest.ExpectStatus(t, claims.Op(gatewaytest.OpClaim, last), aetherv1.TaskStatus_TASK_STATUS_QUEUED)
		}
		agent, err := gatewaytest.DialLaunched(t, g, a)
		if err != nil {
			t.Fatal(err)
		}
		m := agent.Message()
		if string(m.GetPayload()) != fmt.Sprint(i) {
			t.Errorf("got %q", m.GetPayload())
		}
		agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
		if err := agent.Leave(); !errors.Is(err, io.EOF) {
			t.Errorf("the worker's end: %v", err)
		}
		testwait.Eventually(t, "the end of the launch", func() bool { // stored right after the stream ends
			got, err := op.GetTask(gatewaytest.Within(t, waitLimit), &adminv1.GetTaskRequest{TaskId: last})
			return err == nil && got.GetTask().GetStatus() == "completed"
		})
		if _, err := gatewaytest.DialLaunched(t, g, a); status.Code(err) == codes.OK {
			t.Error("the token is still valid after the launch ended")
		}
	}
}

// The backlog of an unregistered implementation stays, and launches the agent once it is
// registered.
func TestLaunchWhenRegistered(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	orc := gatewaytest.DialOrchestrator(t, g, "1", "process")
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	user.Send(gatewaytest.Chat(gatewaytest.Echo, "1", "r"))
	user.Receipt()
	gatewaytest.Register(t, g, "echo", "process")
	if a := gatewaytest.NextAssignment(orc); a.GetAssignedTo() != gatewaytest.Echo {
		t.Errorf("assigned %v", a)
	}
}

func TestSenderIsNotifiedOfTheLaunch(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	gatewaytest.Register(t, c.A, "echo", "process")
	starter := gatewaytest.DialOrchestrator(t, c.B, "1", "process")
	user, err := gatewaytest.Dial(t, c.A.Addr, c.A.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	if err != nil {
		t.Fatal(err)
	}
	user.Send(gatewaytest.Chat(gatewaytest.Echo, "wake up", "r"))
	a := gatewaytest.NextAssignment(starter)
	if _, err := gatewaytest.DialLaunched(t, c.B, a); err != nil {
		t.Fatal(err)
	}
	(&gatewaytest.TaskClient{Peer: user}).AwaitNotice(a.GetTaskId(), "running")
}
