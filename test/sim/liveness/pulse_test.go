//go:build integration

package liveness_test

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// silentWorker connects to the first gateway, and then sends no frame by itself.
func (s *shop) silentWorker(offer aetherv1.Liveness) (aetherv1.AetherGateway_ConnectClient, *aetherv1.ConnectionAck) {
	conn := s.Host("silent").Dial(s.Gateways[0], s.Token(world.ClaimsOf(client.Task("w", "shop"))))
	stream, err := aetherv1.NewAetherGatewayClient(conn).Connect(s.t.Context())
	s.must(err)
	s.must(stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: &aetherv1.InitConnection{
		Identity:   &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "shop"}},
		Extensions: []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}},
		Delivery:   &aetherv1.DeliveryOptions{}, Liveness: offer,
	}}}))
	first, err := stream.Recv()
	s.must(err)
	return stream, first.GetConnectionAck()
}

func (s *shop) pulse(via *world.Gateway, ticket string) error {
	service := aetherv1.NewAetherLivenessClient(s.Host("thread").Dial(via, ""))
	_, err := service.Pulse(s.t.Context(), &aetherv1.PulseRequest{Ticket: ticket})
	return err
}

func (s *shop) expectWorkers(want int) {
	s.t.Helper()
	if got := s.Gateways[0].Core().Sessions.Count(); got != want {
		s.t.Fatalf("%d workers are connected, want %d", got, want)
	}
}

func TestOnlyAWorkerThatAskedForItIsDroppedForSilence(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		s.silentWorker(aetherv1.Liveness_LIVENESS_UNSPECIFIED)
		s.silentWorker(aetherv1.Liveness_LIVENESS_MONITORED)
		time.Sleep(30 * time.Second)
		s.expectWorkers(2)
		s.silentWorker(aetherv1.Liveness_LIVENESS_ENFORCED)
		time.Sleep(19 * time.Second)
		s.expectWorkers(3)
		time.Sleep(3 * time.Second)
		s.expectWorkers(2)
	})
}

func TestPulsesThroughAnyGatewayKeepASession(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		_, ack := s.silentWorker(aetherv1.Liveness_LIVENESS_ENFORCED)
		for _, via := range s.Gateways {
			time.Sleep(15 * time.Second)
			s.must(s.pulse(via, ack.GetPulseTicket()))
		}
		time.Sleep(15 * time.Second)
		s.expectWorkers(1)
		time.Sleep(7 * time.Second)
		s.expectWorkers(0)
	})
}

func TestAWrongPulseTicketIsRejected(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		_, ack := s.silentWorker(aetherv1.Liveness_LIVENESS_ENFORCED)
		_, withoutTicket := s.silentWorker(aetherv1.Liveness_LIVENESS_UNSPECIFIED)
		valid := ack.GetPulseTicket()
		gateway, _, _ := strings.Cut(valid, "/")
		for _, ticket := range []string{"", gateway, valid + "x", "x" + valid, strings.Repeat(valid, 9), gateway + "/" + withoutTicket.GetSessionId() + "/"} {
			for _, via := range s.Gateways {
				err := s.pulse(via, ticket)
				if status.Code(err) != codes.Unauthenticated {
					t.Errorf("the ticket %q through %s: %v", ticket, via.Name, err)
				}
			}
		}
	})
}

func TestABlockedWorkerKeepsItsCallAndAGaugeShowsIt(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		stream, ack := s.silentWorker(aetherv1.Liveness_LIVENESS_ENFORCED)
		serve := &aetherv1.ServeCalls{RequestId: "serve", Concurrency: 4}
		s.must(stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ServeCalls{ServeCalls: serve}}))
		answer := s.call()
		time.Sleep(time.Second)
		claim := &aetherv1.TaskOperation{RequestId: "claim", Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: answer.ID, Turn: 1}
		s.must(stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: claim}}))
		expectGauges := func(want int) {
			t.Helper()
			c := s.Gateways[0].Core().Counts()
			if c.UnresponsiveWorkers != want || c.UnresponsiveCalls != want {
				t.Errorf("the gauges show %d workers and %d calls, want %d", c.UnresponsiveWorkers, c.UnresponsiveCalls, want)
			}
		}
		for range 6 {
			time.Sleep(10 * time.Second)
			s.must(s.pulse(s.Gateways[1], ack.GetPulseTicket()))
		}
		expectGauges(1)
		s.must(stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}))
		time.Sleep(time.Second)
		expectGauges(0)
	})
}
