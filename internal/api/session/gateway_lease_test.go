//go:build integration

package session_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// retryPause keeps a client that waits for a lease from using a whole processor.
const retryPause = 20 * time.Millisecond

// dialLease connects an agent, and retries while leases are unavailable.
func dialLease(t *testing.T, c *gatewaytest.Cluster, g *gatewaytest.Gateway, resume string) (*gatewaytest.Peer, error) {
	t.Helper()
	for deadline := time.Now().Add(waitLimit); ; time.Sleep(retryPause) {
		init := gatewaytest.AgentInit("w", "echo", "1")
		init.ResumeSessionId = resume
		peer, err := gatewaytest.Dial(t, g.Addr, c.Token, init)
		if status.Code(err) != codes.Unavailable || time.Now().After(deadline) {
			return peer, err
		}
		if err := hinted(err); err != nil {
			t.Fatal(err)
		}
	}
}

// hinted returns an error unless err carries a retry delay.
func hinted(err error) error {
	for _, d := range status.Convert(err).Details() {
		if r, ok := d.(*errdetails.RetryInfo); ok && r.GetRetryDelay().AsDuration() > 0 {
			return nil
		}
	}
	return fmt.Errorf("no retry delay: %w", err)
}

// Redis loses all its data. A holder keeps its identity, other clients must wait until the leases
// are restored, and epochs keep rising (delivery rule L1).
func TestLeasesSurviveAnEmptiedRedis(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t, gatewaytest.DefaultTimes, gatewaytest.DefaultTimes)
	user := c.User(t, c.B)
	holder := c.Agent(t, c.A, nil)
	c.Redis.Kill()
	c.Redis.Start()
	if _, err := dialLease(t, c, c.B, ""); status.Code(err) != codes.AlreadyExists {
		t.Fatalf("beside the holder: %v", err)
	}
	gatewaytest.SendNumbers(user, 1, 3)
	gatewaytest.ExpectNumbers(t, holder, 1, 3)
	epoch := holder.Ack.GetEpoch()
	if floor := time.Now().Add(-time.Hour).UnixMilli(); epoch < uint64(floor) {
		t.Errorf("an epoch of %d", epoch)
	}
	_ = holder.Leave()
	next, err := dialLease(t, c, c.B, holder.SessionID())
	if err != nil || next.Ack.GetEpoch() <= epoch {
		t.Fatalf("after the holder: %v, %v", next, err)
	}
}

// A gateway that cannot renew its leases ends its streams before another gateway grants those
// identities. Messages sent meanwhile arrive there, once (delivery rule L2).
func TestFenceBeforeTakeover(t *testing.T) {
	t.Parallel()
	var proxy *faultproxy.Proxy
	c := gatewaytest.NewCluster(t, func(o *redis.Options) {
		proxy = faultproxy.New(t, strings.TrimSuffix(strings.TrimPrefix(o.URL, "redis://"), "/0"))
		o.URL = "redis://" + proxy.Addr() + "/0"
		gatewaytest.DefaultTimes(o)
	}, gatewaytest.DefaultTimes)
	user := c.User(t, c.B)
	holder := c.Agent(t, c.A, nil)
	gatewaytest.SendNumbers(user, 1, 2)
	at := gatewaytest.ExpectNumbers(t, holder, 1, 2)
	holder.Acknowledge(&aetherv1.DeliveryAck{UpTo: at.GetDeliveryId()})
	holder.Heartbeat()
	proxy.Blackhole(true)
	gatewaytest.SendNumbers(user, 3, 4)
	// The holder keeps receiving until its gateway fences itself.
	gatewaytest.ExpectNumbers(t, holder, 3, 4)
	next, err := dialLease(t, c, c.B, "")
	for deadline := time.Now().Add(waitLimit); status.Code(err) == codes.AlreadyExists && time.Now().Before(deadline); time.Sleep(retryPause) {
		next, err = dialLease(t, c, c.B, "")
	}
	if err != nil {
		t.Fatal(err)
	}
	if fence := c.A.Presence.Fence(); !fence.Fenced() {
		t.Error("the identity was given away while its gateway could act")
	}
	if _, err := holder.Recv(); status.Code(err) != codes.Unavailable || hinted(err) != nil {
		t.Errorf("the fenced stream ended with %v", err)
	}
	gatewaytest.SendNumbers(user, 5, 6)
	for want := 3; want <= 6; want++ {
		m := next.Message()
		if string(m.GetPayload()) == "1" || string(m.GetPayload()) == "2" {
			want-- // acked too late to be committed
			continue
		}
		if string(m.GetPayload()) != fmt.Sprint(want) {
			t.Fatalf("got %q, want %d", m.GetPayload(), want)
		}
	}
	proxy.Blackhole(false)
}

// A predecessor's id is valid until its successor's first frame, and no longer (delivery rule L5).
func TestPredecessorUntilFirstFrame(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	first := c.Agent(t, c.A, nil)
	second := c.Agent(t, c.B, first)
	// The client acts as if the second ConnectionAck had been lost.
	third, err := dialLease(t, c, c.A, first.SessionID())
	if err != nil || !third.Ack.GetResumed() {
		t.Fatalf("before the first frame: %v", err)
	}
	if _, err := recvEnd(second); status.Code(err) != codes.Aborted {
		t.Errorf("the second ended with %v", err)
	}
	// The first frame triggers a gateway heartbeat, which carries the confirmation. After that the
	// old id is invalid.
	third.Heartbeat()
	for deadline := time.Now().Add(waitLimit); ; {
		peer, err := dialLease(t, c, c.B, first.SessionID())
		if status.Code(err) == codes.AlreadyExists {
			break
		}
		if err != nil || time.Now().After(deadline) {
			t.Fatalf("after the first frame: %v", err)
		}
		third = peer
		third.Heartbeat()
	}
	third.Heartbeat()
}

// recvEnd reads a stream to its end.
func recvEnd(p *gatewaytest.Peer) (n int, err error) {
	for {
		if _, err = p.Recv(); err != nil {
			return n, err
		}
		n++
	}
}

// A non-unique task keeps its id on another gateway.
func TestTaskResumesElsewhere(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	init := func(resume string) *aetherv1.InitConnection {
		return &aetherv1.InitConnection{
			Identity:        &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "job"}},
			Delivery:        &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
			ResumeSessionId: resume,
		}
	}
	token := c.A.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "job"})
	first := gatewaytest.MustDial(t, c.A.Addr, token, init(""))
	second := gatewaytest.MustDial(t, c.B.Addr, token, init(first.SessionID()))
	if first.Ack.GetAssignedId() != second.Ack.GetAssignedId() {
		t.Errorf("it was %s and is %s", first.Ack.GetAssignedId(), second.Ack.GetAssignedId())
	}
	other := gatewaytest.MustDial(t, c.B.Addr, token, init(strings.Repeat("x", 10_000)))
	if other.Ack.GetAssignedId() == first.Ack.GetAssignedId() {
		t.Error("an unknown session id resumed the task")
	}
}
