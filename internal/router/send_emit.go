package router

import (
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Emit publishes a message that the gateway makes in the name of e.Source, which need not be connected. The caller
// has checked the default permissions; rules and quotas apply. Emit does not block or retry. done gets nil once
// the message is stored, or the error. It must not block or call the router.
//
// The message reports the end of accepted work, so it may use a part of the storage quota's headroom.
func (r *Router) Emit(to address.Address, e *envelope.Envelope, done func(*wireerr.Error)) {
	const requestID = "emit" // only a send with a request id gets a result
	s := r.NewSender(nil, e.Source, presence.Lease{}, nil, nil)
	s.principal = &acl.Principal{Kind: acl.Bridge, Identity: e.Source}
	s.emits = true
	s.onResult = func(_ receiptRef, result Result) { done(result.Err) }
	e.Topic, e.Origin, e.TimestampMS = to.String(), r.origin, r.nowMS()
	err := s.admitEmitted(to, e)
	if err == nil {
		err = s.publish(requestID, e, nil, nil)
	}
	if err != nil {
		done(err)
	}
}

// admitEmitted is [Sender.admit] for [Router.Emit]. No rule applies to a message to its own source, because a rule
// that keeps the agents of an implementation from each other would match it too.
func (s *Sender) admitEmitted(to address.Address, e *envelope.Envelope) *wireerr.Error {
	select {
	case <-s.r.Ready():
	default:
		return wireerr.New(wireerr.Unavailable, "the gateway is starting; the message is not stored")
	}
	switch {
	case e.Topic != e.Source:
		_, err := s.admit(to, e, nil)
		return err
	case to.Prefix() == address.PrefixUser && s.r.Members().Barred(to.UserID(), e.Workspace):
		return wireerr.New(wireerr.PermissionDenied, "user %q is no longer a member of workspace %q", to.UserID(), e.Workspace)
	case to.Prefix() == address.PrefixUser && !s.r.Members().InWorkspace(to.UserID(), e.Workspace):
		e.AwaitedWorkspaces = []string{e.Workspace} // a token for another workspace must not open a task's result
	}
	return s.r.stamp(to, e)
}
