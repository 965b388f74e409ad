//go:build integration

package sdk_test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// keepingStream keeps each frame with a copy of it.
type keepingStream struct {
	grpc.ClientStream
	kept *sync.Map
}

func (s keepingStream) SendMsg(m any) error {
	if frame, ok := m.(proto.Message); ok {
		s.kept.Store(proto.Clone(frame), frame)
	}
	return s.ClientStream.SendMsg(m)
}

func (s keepingStream) RecvMsg(m any) error {
	err := s.ClientStream.RecvMsg(m)
	s.kept.Store(proto.Clone(m.(proto.Message)), m)
	return err
}

func TestInterceptorMayKeepFrames(t *testing.T) {
	t.Parallel()
	g, kept := gatewaytest.Start(t), &sync.Map{}
	keep := func(ctx context.Context, d *grpc.StreamDesc, conn *grpc.ClientConn, method string, next grpc.Streamer, o ...grpc.CallOption) (grpc.ClientStream, error) {
		s, err := next(ctx, d, conn, method, o...)
		return keepingStream{s, kept}, err
	}
	c := connect(t, client.Options{
		Addr: g.Addr, Identity: client.Agent("w", "i", "1"), Token: g.AgentToken("w", "i"), DialOptions: []grpc.DialOption{grpc.WithStreamInterceptor(keep)},
	})
	for n := range 3 {
		if _, err := c.Send(t.Context(), "ag::w::i::2", fmt.Append(nil, n)); err != nil {
			t.Fatal(err)
		}
	}
	if err := c.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	for then, now := range kept.Range {
		if !proto.Equal(then.(proto.Message), now.(proto.Message)) {
			t.Errorf("the frame {%v} has become {%v}", then, now)
		}
	}
}
