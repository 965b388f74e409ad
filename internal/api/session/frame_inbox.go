package session

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// inboxQuery tells the client how far it has finished its own messages. The response may wait for the log, so the
// request does not join the session's ordered jobs.
func (s *frameHandler) inboxQuery(q *aetherv1.InboxQuery) {
	id, ok := s.validRequestID(q.GetRequestId())
	switch {
	case !ok:
		s.reject("", wireerr.New(wireerr.InvalidArgument, "request_id has more than %d bytes", maxRequestID))
		return
	case !s.negotiated(extensionInbox):
		s.reject(id, wireerr.New(wireerr.InvalidArgument, "the frame needs the extension %s, which the session did not declare", extensionInbox))
		return
	case !s.inboxQueried.CompareAndSwap(false, true):
		s.reject(id, wireerr.New(wireerr.RateLimited, "only one inbox query may be in flight").After(jobRetry))
		return
	}
	sub := s.sub
	rejected := s.concurrently(len(id), false, func(ctx context.Context) {
		doneBefore, err := sub.DoneBefore(ctx)
		s.inboxQueried.Store(false)
		if err != nil {
			s.urgent(router.ErrorFrame(id, wireerr.New(wireerr.Unavailable, "the log cannot be read now").After(time.Second).Because(err)))
			return
		}
		progress := &aetherv1.InboxProgress{RequestId: id, DoneBeforeMs: doneBefore}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_InboxProgress{InboxProgress: progress}}))
	})
	if rejected != nil {
		s.inboxQueried.Store(false)
		s.reject(id, rejected)
	}
}
