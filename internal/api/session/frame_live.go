package session

import (
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// pieceCost is the fraction of a message that a piece counts as in the rate limits.
const pieceCost = 0.05

// showOutput passes a worker's pieces to live readers. It drops them beyond a rate limit, because their
// text follows in an append.
func (s *frameHandler) showOutput(r *aetherv1.LiveOutput) {
	switch {
	case s.m.o.Tasks == nil || !s.negotiated(extensionLive):
		s.reject("", wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionLive))
	case s.sender.Spend(s.principal.Workspace, pieceCost*float64(len(r.GetPieces())), proto.Size(r)) == nil:
		s.m.o.Tasks.Turns.Show(s.id, r)
	}
}

// subscribeCreated begins the subscription that came with a new call, and reports whether it did.
func (s *frameHandler) subscribeCreated(c *access.Caller, id string, r *aetherv1.CallSubscription) bool {
	response := s.m.o.Tasks.Queries.SubscribeNew(c, &aetherv1.SubscribeTaskEvents{
		SubscriptionId: r.GetSubscriptionId(), TaskId: id, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING,
		MaxBytes: r.GetMaxBytes(), Live: r.GetLive(), ExplainQueue: r.GetExplainQueue(), OmitTask: true,
	}, eventSink{s.Session})
	if s.hasEnded() {
		s.m.o.Tasks.Queries.Forget(s.id) // the subscription may have been added after the teardown
	}
	return response != nil
}
