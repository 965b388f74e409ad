package admin

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
)

// The kinds of RPC requests between gateways. They carry the service's own messages.
const (
	kindSessions = "admin.sessions"
	kindKick     = "admin.kick"
)

const (
	// maxPage bounds a page of any list.
	maxPage = 500
	// maxReason bounds the reason that a disconnected client receives, in bytes.
	maxReason = 256
)

func pageSize(requested int32) int {
	if requested <= 0 || requested > maxPage {
		return maxPage
	}
	return int(requested)
}

// ListSessions implements the service. Every gateway returns its first sessions after the token.
// The page ends where the shortest truncated response ends.
func (s *Service) ListSessions(ctx context.Context, r *adminv1.ListSessionsRequest) (*adminv1.ListSessionsResponse, error) {
	if err := checkKind(r.GetKind()); err != nil {
		return nil, err
	}
	request, err := proto.Marshal(r)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	answers, certain := s.o.Peers.CallAll(ctx, kindSessions, request)
	if err := ctx.Err(); err != nil {
		return nil, status.FromContextError(err).Err() // the call ended; the other gateways did not time out
	}
	all, end := &adminv1.ListSessionsResponse{}, ""
	for _, a := range answers {
		var part adminv1.ListSessionsResponse
		if a.Err != nil || proto.Unmarshal(a.Payload, &part) != nil {
			all.Unanswered = append(all.Unanswered, nameOf(a))
			continue
		}
		all.Sessions = append(all.Sessions, part.GetSessions()...)
		if next := part.GetNextPageToken(); next != "" && (end == "" || next < end) {
			end = next
		}
	}
	if !certain {
		all.Unanswered = append(all.Unanswered, "(the list of gateways is unavailable)")
	}
	slices.SortFunc(all.Sessions, func(a, b *adminv1.Session) int { return cmp.Compare(keyOf(a), keyOf(b)) })
	if end != "" {
		all.Sessions = slices.DeleteFunc(all.Sessions, func(x *adminv1.Session) bool { return keyOf(x) > end })
	}
	if n := pageSize(r.GetPageSize()); len(all.Sessions) > n {
		all.Sessions = all.Sessions[:n]
		end = keyOf(all.Sessions[n-1])
	}
	all.NextPageToken = end
	return all, nil
}

// checkKind rejects an unknown kind of principal.
func checkKind(name string) error {
	var names []string
	for k := acl.KindUnknown + 1; k.Known(); k++ {
		names = append(names, k.String())
	}
	if name == "" || slices.Contains(names, name) {
		return nil
	}
	return status.Errorf(codes.InvalidArgument, "unknown kind %.64q; expected one of %s", name, strings.Join(names, ", "))
}

func nameOf(a rpc.Response) string { return cmp.Or(a.From.Name, a.From.ID) }

// keyOf is [session.Info.Key].
func keyOf(x *adminv1.Session) string { return x.GetIdentity() + "\x00" + x.GetSessionId() }

// serveSessions returns this gateway's part of a page.
func (s *Service) serveSessions(_ context.Context, request []byte) []byte {
	var r adminv1.ListSessionsRequest
	if proto.Unmarshal(request, &r) != nil {
		return nil
	}
	list, more := s.o.Sessions.List(session.Filter{
		Workspace: r.GetWorkspace(), Kind: r.GetKind(), IdentityPrefix: r.GetIdentityPrefix(), After: r.GetPageToken(),
	}, pageSize(r.GetPageSize()))
	part := &adminv1.ListSessionsResponse{}
	size := 0
	for _, i := range list {
		x := s.describe(i)
		// 4 bytes cover the element's tag and length.
		if size += proto.Size(x) + 4; size > rpc.MaxPayload-maxPageToken {
			more = true
			break
		}
		part.Sessions = append(part.Sessions, x)
	}
	if n := len(part.GetSessions()); more && n > 0 {
		part.NextPageToken = keyOf(part.GetSessions()[n-1])
	}
	return encode(part)
}

// maxPageToken exceeds the length of any session's key.
const maxPageToken = 4 << 10

// encode marshals a message that this gateway built. That cannot fail, because its strings come
// from validated frames.
func encode(m proto.Message) []byte {
	b, err := proto.Marshal(m)
	if err != nil {
		return nil
	}
	return b
}

func (s *Service) describe(i session.Info) *adminv1.Session {
	x := &adminv1.Session{
		SessionId: i.ID, Identity: i.Identity, Kind: i.Kind.String(), Workspace: i.Workspace,
		Gateway: s.o.Name, ConnectedAt: i.ConnectedAt.Unix(), Peer: i.Peer,
	}
	if !i.ExpiresAt.IsZero() {
		x.ExpiresAt = i.ExpiresAt.Unix()
	}
	return x
}

// KickSession implements the service.
func (s *Service) KickSession(ctx context.Context, r *adminv1.KickSessionRequest) (*adminv1.KickSessionResponse, error) {
	response, err := s.kick(ctx, r)
	target, detail := r.GetTarget(), ""
	if ended := response.GetSessions(); len(ended) == 1 { // the request may name only its id
		target, detail = ended[0].GetIdentity(), "session "+ended[0].GetSessionId()
	}
	s.recordActionDetail(ctx, audit.Operate, "sessions kick", target, detail, err)
	return response, err
}

func (s *Service) kick(ctx context.Context, r *adminv1.KickSessionRequest) (*adminv1.KickSessionResponse, error) {
	if strings.TrimSpace(r.GetTarget()) == "" {
		return nil, status.Error(codes.InvalidArgument, "specify a session id or an identity")
	}
	if n := len(r.GetReason()); n > maxReason {
		return nil, status.Errorf(codes.InvalidArgument, "the reason has %d bytes; the limit is %d", n, maxReason)
	}
	if strings.ContainsFunc(r.GetReason(), func(c rune) bool { return !unicode.IsPrint(c) }) {
		return nil, status.Error(codes.InvalidArgument, "the reason contains a line break or another unprintable character")
	}
	request, err := proto.Marshal(r)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	answers, certain := s.o.Peers.CallAll(ctx, kindKick, request)
	all := &adminv1.KickSessionResponse{}
	for _, a := range answers {
		var part adminv1.KickSessionResponse
		if a.Err != nil || proto.Unmarshal(a.Payload, &part) != nil {
			all.Unanswered = append(all.Unanswered, nameOf(a))
			continue
		}
		all.Sessions = append(all.Sessions, part.GetSessions()...)
	}
	switch {
	case len(all.GetSessions()) > 0:
		return all, nil
	case len(all.GetUnanswered()) > 0:
		return nil, status.Errorf(codes.Unavailable, "no responding gateway has the session, and %s did not respond; try again in 5 s",
			strings.Join(all.GetUnanswered(), ", "))
	case !certain:
		return nil, status.Error(codes.Unavailable, "the list of gateways is unavailable; try again in 5 s")
	}
	return nil, status.Errorf(codes.NotFound, "no session has the id or the identity %.256q", r.GetTarget())
}

// serveKick ends the matching sessions of this gateway.
func (s *Service) serveKick(_ context.Context, request []byte) []byte {
	var r adminv1.KickSessionRequest
	if proto.Unmarshal(request, &r) != nil {
		return nil
	}
	part := &adminv1.KickSessionResponse{}
	for _, i := range s.o.Sessions.Kick(r.GetTarget(), r.GetReason(), r.GetReconnect()) {
		part.Sessions = append(part.Sessions, s.describe(i))
	}
	return encode(part)
}
