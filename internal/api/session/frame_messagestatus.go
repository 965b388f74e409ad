package session

import (
	"context"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// statusTimeout bounds a message status request. Each request queries other gateways, so a
	// session must pause after it: for statusPauseFactor times its duration, but at least
	// minStatusPause and at most maxStatusPause.
	statusTimeout     = 3 * time.Second
	minStatusPause    = 50 * time.Millisecond
	statusPauseFactor = 10
	maxStatusPause    = time.Second
	// maxStatusLookups bounds the gateway's concurrent status lookups. Further ones wait.
	maxStatusLookups = 4
)

// messageStatus responds with the status of a message, from a goroutine beside the receive loop.
// For a principal that [Session.mayReadStatus] does not accept, the message does not exist.
func (s *frameHandler) messageStatus(r *aetherv1.MessageStatusRequest) {
	now := s.m.o.Now()
	switch {
	case len(r.GetRequestId()) > maxRequestID:
		s.reject("", wireerr.New(wireerr.InvalidArgument, "request_id has %d bytes; the limit is %d", len(r.GetRequestId()), maxRequestID))
	case r.GetMessageId() == "" || len(r.GetMessageId()) > locate.MaxMessageID:
		s.reject(r.GetRequestId(), wireerr.New(wireerr.InvalidArgument, "message_id must have 1 to %d bytes", locate.MaxMessageID))
	case s.m.o.Finder == nil:
		s.reject(r.GetRequestId(), wireerr.New(wireerr.NotImplemented, "where_is is not supported"))
	case !s.statusBusy.CompareAndSwap(false, true):
		s.reject(r.GetRequestId(), wireerr.New(wireerr.RateLimited, "only one message status request may be in flight").After(minStatusPause))
	case now.Before(s.nextStatusAt):
		s.reject(r.GetRequestId(), wireerr.New(wireerr.RateLimited, "too many message status requests").After(s.nextStatusAt.Sub(now)))
		s.statusBusy.Store(false)
	default:
		s.collector.hold()
		s.m.wg.Go(func() {
			defer s.collector.release()
			s.guard(func() { s.lookUpStatus(r) })
		})
	}
}

func (s *frameHandler) lookUpStatus(r *aetherv1.MessageStatusRequest) {
	defer s.statusBusy.Store(false)
	ctx, cancel := context.WithTimeout(s.st.Context(), statusTimeout)
	defer cancel()
	select {
	case s.m.statusPermits <- struct{}{}:
		defer func() { <-s.m.statusPermits }()
	case <-s.ended:
		return
	case <-ctx.Done():
		// Report an error, because the state "unknown" would claim that the lookup has run.
		s.reject(r.GetRequestId(), wireerr.New(wireerr.Unavailable, "the gateway is busy with other message status requests").After(time.Second))
		return
	}
	began := time.Now()
	defer func() {
		s.nextStatusAt = s.m.o.Now().Add(min(max(minStatusPause, statusPauseFactor*time.Since(began)), maxStatusPause))
	}()
	response := &aetherv1.MessageStatus{RequestId: r.GetRequestId(), MessageId: r.GetMessageId()}
	if list := s.m.o.Finder.Recent(ctx, r.GetMessageId(), s.mayReadStatus); len(list) > 0 {
		latest := slices.MaxFunc(list, func(a, b locate.Status) int { return int(a.TimestampMS - b.TimestampMS) })
		response.State, response.Deliveries, response.Reason = aetherv1.MessageStatus_State(latest.State), latest.Deliveries, latest.Reason
		response.Topic = latest.Topic
		if latest.State != inspect.StateRefused {
			response.StoredAtMs = latest.TimestampMS
		}
	}
	if !s.hasEnded() {
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_MessageStatus{MessageStatus: response}}))
	}
}

// mayReadStatus reports whether the session may read a message's status. Its sender and the readers of
// its address may, unless a status:read rule decides otherwise.
func (s *Session) mayReadStatus(source, topic string) bool {
	// A renewal or a workspace switch may be changing these.
	s.handling.Lock()
	p, addresses := s.principal, s.addresses
	s.handling.Unlock()
	ws, event := strings.CutPrefix(topic, "event::")
	base := acl.Decision{Allowed: source == s.identity || slices.Contains(addresses, topic) || event && s.events.Covers(ws)}
	to, err := address.Parse(topic)
	if err != nil {
		return base.Allowed // a send that was rejected for its invalid address
	}
	// A user's token covers all her windows, and the one that sent the message may be closed by now.
	if s.kind == acl.User && strings.HasPrefix(source, "us::"+s.claimedID.UserID+"::") && to.Workspace() != "" && to.Workspace() == s.location.Load().workspace {
		base.Allowed = true
	}
	if p.HasNamesakes() && to.Workspace() != "" && !s.m.o.Router.Decide(&p, to).Allowed && !p.Workspaces.Covers(to.Workspace()) {
		base.Allowed = false // a client of the same name in that workspace has sent it
	}
	if to.Workspace() != p.Workspace && s.m.o.Router.Members().HasLeft(s.identity, to.Workspace()) {
		base.Allowed = false
	}
	return acl.Permit(&p, acl.ActionStatusRead, to, base, s.m.o.Router.Rules()).Allowed
}
