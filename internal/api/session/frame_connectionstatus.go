package session

import (
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// connectionStatus tells the client whether a principal is connected to any gateway. It reads this
// gateway's cache of the directory.
func (s *frameHandler) connectionStatus(r *aetherv1.ConnectionStatusRequest) {
	response := &aetherv1.ConnectionStatusResponse{RequestId: r.GetRequestId()}
	connected, err := s.isConnected(r.GetPrincipal())
	if err != nil {
		s.m.o.Refusals.Add(err.Code)
		response.Error = string(err.Code) + ": " + err.Message
	} else {
		response.Ok, response.Connected = true, connected
		if connected {
			response.LastSeenAt = s.m.o.Now().Unix()
		}
	}
	s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ConnectionStatusResponse{ConnectionStatusResponse: response}}))
}

// typePrefixes maps each principal type that has an address to its prefixes.
var typePrefixes = map[string][]address.Prefix{
	"agent":           {address.PrefixAgent},
	"task":            {address.PrefixUniqueTask, address.PrefixTask},
	"unique_task":     {address.PrefixUniqueTask},
	"non_unique_task": {address.PrefixTask},
	"user":            {address.PrefixUser},
	"service":         {address.PrefixService},
	"bridge":          {address.PrefixBridge},
}

// isConnected reports whether a principal is connected. A caller may ask about itself and, unless a
// status:read rule decides otherwise, about the principals that it may send to. No caller may ask
// about another principal that has no address.
func (s *Session) isConnected(ref *aetherv1.PrincipalRef) (bool, *wireerr.Error) {
	id := ref.GetPrincipalId()
	if id == s.identity {
		return true, nil
	}
	to, err := address.Parse(id)
	prefixes, known := typePrefixes[strings.ToLower(ref.GetPrincipalType())]
	switch {
	case err != nil && known:
		return false, wireerr.New(wireerr.InvalidArgument, "principal_id must be an identity such as ag::workspace::impl::spec; for a user, one window")
	case err != nil:
		return false, wireerr.New(wireerr.PermissionDenied, "the caller may not read this principal's connection status")
	case !known || !slices.Contains(prefixes, to.Prefix()):
		return false, wireerr.New(wireerr.InvalidArgument, "principal_type does not match principal_id")
	}
	r := s.m.o.Router
	if d := acl.Permit(&s.principal, acl.ActionStatusRead, to, r.Decide(&s.principal, to), r.Rules()); !d.Allowed {
		return false, wireerr.New(wireerr.PermissionDenied, "%s", d.Message(&s.principal, to))
	}
	// A former member can be connected only to other workspaces, which her grace does not reveal.
	byRule := acl.Permit(&s.principal, acl.ActionStatusRead, to, acl.Decision{}, r.Rules()).Allowed
	if !byRule && len(r.AwaitedWorkspaces(&s.principal, to, s.principal.Workspace)) > 0 {
		return false, nil
	}
	held, certain := s.m.o.Presence.Held(to.String())
	if !held && !certain {
		return false, wireerr.New(wireerr.Unavailable, "connection status is temporarily unavailable")
	}
	return held, nil
}
