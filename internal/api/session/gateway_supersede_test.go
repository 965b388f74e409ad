//go:build integration

package session_test

import (
	"context"
	"slices"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// heldStream is a session's stream whose every write waits until the test reads it.
type heldStream struct {
	ctx    context.Context
	token  string
	init   chan *aetherv1.UpstreamMessage
	frames chan *aetherv1.DownstreamMessage
}

func (s *heldStream) Context() context.Context  { return s.ctx }
func (s *heldStream) Lost() bool                { return false }
func (s *heldStream) Authorization() []string   { return []string{"Bearer " + s.token} }
func (s *heldStream) Transport() auth.Transport { return auth.Transport{} }
func (s *heldStream) Peer() string              { return "127.0.0.1:1" }

func (s *heldStream) Recv() (*aetherv1.UpstreamMessage, error) {
	select {
	case m := <-s.init:
		return m, nil
	case <-s.ctx.Done():
		return nil, s.ctx.Err()
	}
}

func (s *heldStream) Send(frame []byte) error {
	m := &aetherv1.DownstreamMessage{}
	if err := proto.Unmarshal(frame, m); err != nil {
		return err
	}
	select {
	case s.frames <- m:
		return nil
	case <-s.ctx.Done():
		return s.ctx.Err()
	}
}

// The successor does not wait for a slow old stream, which still gets its signal (delivery rule L5).
func TestSlowSupersededStreamGetsItsSignal(t *testing.T) {
	t.Parallel()
	p := newPair(t)
	ctx, cancel := context.WithCancel(gatewaytest.Within(t, waitLimit))
	old := &heldStream{ctx: ctx, token: p.token, init: make(chan *aetherv1.UpstreamMessage, 1), frames: make(chan *aetherv1.DownstreamMessage)}
	old.init <- &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: gatewaytest.AgentInit("w", "echo", "1")}}
	ended := make(chan error, 1)
	go func() {
		defer cancel()
		ended <- p.g.Sessions.Serve(old)
	}()
	init := gatewaytest.AgentInit("w", "echo", "1")
	select {
	case m := <-old.frames:
		init.ResumeSessionId = m.GetConnectionAck().GetSessionId()
	case err := <-ended:
		t.Fatal(err)
	}
	// The old session's pump is now held at its second frame, the configuration.
	if next := gatewaytest.MustDial(t, p.g.Addr, p.token, init); !next.Ack.GetResumed() {
		t.Fatalf("got %v", next.Ack)
	}
	var signals []string
	for {
		select {
		case m := <-old.frames:
			if m.GetSignal() != nil {
				signals = append(signals, m.GetSignal().GetCode())
			}
		case err := <-ended:
			if status.Code(err) != codes.Aborted || !slices.Equal(signals, []string{"SUPERSEDED"}) {
				t.Fatalf("the old stream ended with %v after the signals %q", err, signals)
			}
			return
		}
	}
}
