//go:build integration

package task_test

import (
	"context"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// outputWithTheEnd makes a worker's output reach the gateway in the operation that ends the turn. The SDK sends it that
// way if the handler returns before the SDK's sender wakes, but the scheduler decides which of them is first.
var outputWithTheEnd = grpc.WithChainStreamInterceptor(func(
	ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, options ...grpc.CallOption,
) (grpc.ClientStream, error) {
	stream, err := open(ctx, desc, conn, method, options...)
	if err != nil || method != aetherv1.AetherGateway_Connect_FullMethodName {
		return stream, err
	}
	s := &outputHolder{ClientStream: stream, held: map[string][]*aetherv1.StoredEvent{}, frames: make(chan *aetherv1.DownstreamMessage), ended: make(chan struct{})}
	go s.receive(ctx)
	return s, nil
})

// outputHolder confirms each append itself, and adds its events to the call's next operation.
type outputHolder struct {
	grpc.ClientStream
	held   map[string][]*aetherv1.StoredEvent // by the id of the call
	frames chan *aetherv1.DownstreamMessage
	ended  chan struct{} // closed when err is set
	err    error
}

func (s *outputHolder) receive(ctx context.Context) {
	defer close(s.ended)
	for {
		frame := new(aetherv1.DownstreamMessage)
		if s.err = s.ClientStream.RecvMsg(frame); s.err != nil {
			return
		}
		select {
		case s.frames <- frame:
		case <-ctx.Done(): // the next read fails
		}
	}
}

func (s *outputHolder) RecvMsg(m any) error {
	select {
	case frame := <-s.frames:
		proto.Merge(m.(proto.Message), frame)
		return nil
	case <-s.ended:
		return s.err
	}
}

func (s *outputHolder) SendMsg(m any) error {
	frame := proto.CloneOf(m.(*aetherv1.UpstreamMessage))
	if len(frame.GetBatch()) > 0 {
		for _, part := range frame.GetBatch() {
			if err := s.SendMsg(part); err != nil {
				return err
			}
		}
		return nil
	}
	if request := frame.GetAppendTaskEvents(); len(request.GetEvents()) > 0 {
		s.held[request.GetTaskId()] = append(s.held[request.GetTaskId()], request.GetEvents()...)
		response := &aetherv1.AppendTaskEventsResponse{RequestId: request.GetRequestId()}
		select {
		case s.frames <- &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_AppendTaskEvents{AppendTaskEvents: response}}:
		case <-s.ended:
		}
		return nil
	}
	if op := frame.GetTaskOp(); op.GetOffset() > 0 {
		op.Events, op.Offset = append(s.held[op.GetTaskId()], op.GetEvents()...), 0
	}
	return s.ClientStream.SendMsg(frame)
}
