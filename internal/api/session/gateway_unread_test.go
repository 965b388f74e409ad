//go:build integration

package session_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"runtime"
	"strconv"
	"testing"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

type rawStream = grpc.BidiStreamingClient[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]

// stalling is a gateway with small budgets, and one caller whose agents read only when the test does.
type stalling struct {
	*gatewaytest.Gateway
	t     *testing.T
	token string
	conn  *grpc.ClientConn
	other *gatewaytest.Peer // an agent of another caller
	large []byte
}

func newStalling(t *testing.T) *stalling {
	t.Helper()
	g := gatewaytest.Start(t, func(o *gateway.Options) {
		o.RequestBytes, o.BufferBytes, o.CacheBytes, o.WriteTimeout = 16<<20, 1<<20, 1<<20, 2*testtier.HangGuard
		o.Limits.Identity.Bytes = 0 // one sender fills the shares with 69 MiB, which is twice its default burst
	})
	s := &stalling{Gateway: g, t: t, token: g.AgentToken("w", "a"), large: make([]byte, 900_000)}
	rand.Read(s.large)
	s.other = gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "other"), gatewaytest.AgentInit("w", "other", "1"))
	s.dial()
	return s
}

func (s *stalling) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *stalling) dial() {
	// A fixed window keeps gRPC's client from reading ahead.
	conn, err := grpc.NewClient(s.Addr, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithStaticStreamWindowSize(64<<10))
	s.check(err)
	s.t.Cleanup(func() { conn.Close() })
	s.conn = conn
}

// agent connects ag::w::a::N, and reads its greeting.
func (s *stalling) agent(n int, options ...grpc.CallOption) (rawStream, context.CancelFunc) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), testtier.HangGuard)
	s.t.Cleanup(cancel)
	init := gatewaytest.AgentInit("w", "a", strconv.Itoa(n))
	init.Credentials = map[string]string{"authorization": "Bearer " + s.token}
	st, err := aetherv1.NewAetherGatewayClient(s.conn).Connect(ctx, options...)
	s.check(err)
	s.check(st.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}}))
	for range 2 { // the ConnectionAck and the configuration
		_, err = st.Recv()
		s.check(err)
	}
	return st, cancel
}

// sendLarge sends a large message as the other caller, and waits for its receipt.
func (s *stalling) sendLarge(to string) {
	s.t.Helper()
	s.other.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: s.large, MessageType: aetherv1.MessageType_MESSAGE_TYPE_CHAT, RequestId: "r"})
	s.other.Receipt()
}

// readLarge reads until n large messages have arrived.
func (s *stalling) readLarge(st rawStream, n int) error {
	for n > 0 {
		m, err := st.Recv()
		if err != nil {
			return err
		}
		if len(m.GetMsg().GetPayload()) == len(s.large) {
			n--
		}
	}
	return nil
}

func agentAddress(n int) string { return "ag::w::a::" + strconv.Itoa(n) }

func liveHeapMiB() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC() // the second empties the pools
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc >> 20)
}

// The test measures the heap, so it is not parallel.
func TestUnreadDeliveriesHoldOnlyTheirCallersShare(t *testing.T) {
	const agents, each = 40, 2
	s := newStalling(t)
	before := liveHeapMiB()
	var streams []rawStream
	for i := range agents {
		st, _ := s.agent(i, grpc.UseCompressor(gzip.Name)) // a compressed copy would escape the charge
		streams = append(streams, st)
		for range each {
			s.sendLarge(agentAddress(i))
		}
	}
	// The other caller is served, also with a large message.
	s.sendLarge("ag::w::other::2")
	gatewaytest.MustDial(t, s.Addr, s.AgentToken("w", "other"), gatewaytest.AgentInit("w", "other", "2")).Message()
	// The shares take 10 MiB. The rest is for the sessions, their clients and the log.
	// A sample also counts what the gateway allocates during the collection, such as the entries that a session
	// reads from the log and drops again. A held frame stays until its agent reads, so it shows in every sample.
	testwait.Succeeds(t, func() error {
		if held := liveHeapMiB() - before; held > 40 {
			return fmt.Errorf("%d stalled agents hold %d MiB; want at most 40", agents, held)
		}
		return nil
	})
	var readers errgroup.Group
	for _, st := range streams {
		readers.Go(func() error { return s.readLarge(st, each) })
	}
	s.check(readers.Wait())
}

func TestLargeFrameIsChargedUntilItsStreamOrConnectionEnds(t *testing.T) {
	t.Parallel()
	const agents = 7 // they fill the share
	for _, end := range []string{"stream", "connection"} {
		t.Run(end, func(t *testing.T) {
			t.Parallel()
			s := newStalling(t)
			var cancels []context.CancelFunc
			for i := range agents {
				_, cancel := s.agent(i)
				cancels = append(cancels, cancel)
				s.sendLarge(agentAddress(i))
			}
			if end == "connection" {
				s.conn.Close()
				s.dial()
			}
			for _, cancel := range cancels {
				cancel()
			}
			st, _ := s.agent(agents)
			s.sendLarge(agentAddress(agents))
			s.check(s.readLarge(st, 1))
		})
	}
}

// Subscribers share the bytes of a broadcast, so those that stall do not delay the others.
func TestLargeBroadcastIsChargedOnce(t *testing.T) {
	t.Parallel()
	const agents = 20
	s := newStalling(t)
	var streams []rawStream
	for i := range agents {
		st, _ := s.agent(i)
		streams = append(streams, st)
	}
	s.sendLarge("ga::w")
	for _, st := range streams {
		s.check(s.readLarge(st, 1))
	}
}

func TestUnreadSmallResponsesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	const agents, each = 16, 20_000 // over 3 MiB of errors for each
	s := newStalling(t)
	invalid := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: &aetherv1.SendMessage{RequestId: string(make([]byte, 128))}}}
	for i := range agents {
		st, _ := s.agent(i)
		for range each {
			if s.Sessions.Stats().SlowReaders.Load() > 0 || st.Send(invalid) != nil {
				break // the gateway has ended a stream
			}
		}
	}
	// Flow control has let each client run at most 1 MiB ahead of the gateway.
	if held := s.Buffers.Used(); held > 12<<20 {
		t.Errorf("the mailboxes hold %d bytes; the share is 8 MiB", held)
	}
	if s.Sessions.Stats().SlowReaders.Load() == 0 {
		t.Error("no session was ended")
	}
	s.sendLarge(agentAddress(0))
}

func TestManyStalledCallersThrottleNoRequestOfAnother(t *testing.T) {
	t.Parallel()
	const callers = 24 // their frames exceed the budget
	s := newStalling(t)
	for i := range callers {
		s.token = s.Token(auth.Claims{ID: strconv.Itoa(i), Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "a", Spec: "*"})
		s.agent(i)
		s.sendLarge(agentAddress(i))
	}
	s.sendLarge("ag::w::other::2")
	gatewaytest.MustDial(t, s.Addr, s.AgentToken("w", "other"), gatewaytest.AgentInit("w", "other", "2")).Message()
}
