package session

import (
	"context"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// stillStream is a stream that has only a context.
type stillStream struct {
	Stream
	ctx context.Context
}

func (s stillStream) Context() context.Context { return s.ctx }

// A request that gets no permit in time is rejected. It must not report the message as unknown.
func TestWhereIsNotLookedFor(t *testing.T) {
	t.Parallel()
	over, cancel := context.WithCancel(context.Background())
	cancel()
	m := &Manager{o: Options{}.withDefaults(), statusPermits: make(chan struct{})} // no permits
	s := &Session{m: m, st: stillStream{ctx: over}, box: delivery.NewMailbox(delivery.Options{}), ended: make(chan struct{})}
	(&frameHandler{Session: s}).lookUpStatus(&aetherv1.MessageStatusRequest{RequestId: "r", MessageId: "m"})
	var batch delivery.Batch
	if !s.box.Take(&batch) || len(batch.Frames) != 1 {
		t.Fatal("no answer")
	}
	var response aetherv1.DownstreamMessage
	if err := proto.Unmarshal(batch.Frames[0], &response); err != nil {
		t.Fatal(err)
	}
	if e := response.GetError(); e.GetCode() != "ERR_UNAVAILABLE" || e.GetRequestId() != "r" {
		t.Errorf("answered %v", &response)
	}
}
