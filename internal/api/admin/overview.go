package admin

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
)

// kindState is the RPC request for a gateway's [adminv1.GatewayState].
const kindState = "admin.state"

const (
	// maxBusiest bounds the addresses of an overview, maxTallied a gateway's session counts by kind
	// and workspace, and maxParts its dependencies. A response must fit into one notice.
	maxBusiest = 20
	maxTallied = 200
	maxParts   = 100
	// maxPartReason bounds a reason, in bytes.
	maxPartReason = 200
	// slowAfter is the age from which an overview names an open delivery.
	slowAfter = 5 * time.Second
)

// Overview implements the service.
func (s *Service) Overview(ctx context.Context, _ *adminv1.OverviewRequest) (*adminv1.OverviewResponse, error) {
	answers, certain := s.o.Peers.CallAll(ctx, kindState, nil)
	if err := ctx.Err(); err != nil {
		return nil, status.FromContextError(err).Err() // the call ended; the other gateways did not time out
	}
	all := &adminv1.OverviewResponse{AtMs: s.o.Now().UnixMilli()}
	for _, a := range answers {
		var part adminv1.GatewayState
		if a.Err != nil || proto.Unmarshal(a.Payload, &part) != nil {
			all.Unanswered = append(all.Unanswered, nameOf(a))
			continue
		}
		all.Gateways = append(all.Gateways, &part)
	}
	if !certain {
		all.Unanswered = append(all.Unanswered, "(the list of gateways is unavailable)")
	}
	slices.SortFunc(all.Gateways, func(a, b *adminv1.GatewayState) int { return cmp.Compare(a.GetInstance(), b.GetInstance()) })
	// Every gateway reads the whole log, so each knows all rates.
	rates := s.o.Inspector.Rates()
	names := slices.SortedFunc(maps.Keys(rates), func(a, b string) int {
		return cmp.Or(cmp.Compare(rates[b], rates[a]), cmp.Compare(a, b))
	})
	for i, name := range names {
		all.Rate += rates[name]
		if i < maxBusiest {
			all.Busiest = append(all.Busiest, &adminv1.BusyTopic{Topic: name, Rate: rates[name]})
		}
	}
	return all, nil
}

// serveState returns this gateway's state.
func (s *Service) serveState(context.Context, []byte) []byte {
	n := s.o.Router.Stats()
	g := &adminv1.GatewayState{
		Instance: s.o.Name, Version: s.o.Version, UptimeMs: s.o.Now().Sub(s.began).Milliseconds(), Ready: true,
		Stored: n.Stored.Load(), Refused: n.Rejected.Load(), Redelivered: n.Redelivered.Load(),
	}
	if s.o.Tasks != nil {
		g.FirstTokenMs = s.o.Tasks.Stats().FirstToken.Since(s.o.Now().Add(-census.Recent))
	}
	for _, d := range s.o.Router.SlowDeliveries(slowAfter, maxNamed) {
		g.SlowDeliveries = append(g.SlowDeliveries, &adminv1.SlowDelivery{Address: d.Topic, OpenMs: d.ForMS, FailedTries: int32(d.Tries)})
	}
	if s.o.State != nil {
		g.Ready, g.Dependencies = s.o.State()
	}
	if len(g.GetDependencies()) > maxParts {
		g.Dependencies = g.GetDependencies()[:maxParts]
	}
	for _, d := range g.GetDependencies() {
		d.Reason = shortened(strings.ToValidUTF8(d.GetReason(), "�"), maxPartReason)
	}
	tally := s.o.Sessions.Tally()
	places := slices.SortedFunc(maps.Keys(tally), func(a, b session.Place) int {
		return cmp.Or(cmp.Compare(tally[b], tally[a]), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Workspace, b.Workspace))
	})
	for i, p := range places {
		g.SessionCount += int64(tally[p])
		if i < maxTallied {
			g.Sessions = append(g.Sessions, &adminv1.SessionCount{Kind: p.Kind.String(), Workspace: p.Workspace, Count: int64(tally[p])})
		}
	}
	return encode(g)
}

// shortened truncates a text at a character boundary.
func shortened(text string, most int) string {
	if len(text) <= most {
		return text
	}
	end := 0
	for i := range text {
		if i > most-len("…") {
			break
		}
		end = i
	}
	return text[:end] + "…"
}

// Console hands credentials to browsers.
type Console interface {
	// Keep stores credentials under a new code, until it is used or expires. It fails if there are
	// too many codes.
	Keep(operator, user string) (code string, expiresAt int64, err error)
	// Addr is where this gateway listens for HTTP, and whether with TLS.
	Addr() (addr string, tls bool)
	// PublicURL is where browsers reach that port through a proxy, or "".
	PublicURL() string
}

// maxConsoleCredential bounds each stored credential, in bytes.
const maxConsoleCredential = auth.MaxToken

// OpenConsole implements the service.
func (s *Service) OpenConsole(ctx context.Context, r *adminv1.OpenConsoleRequest) (*adminv1.OpenConsoleResponse, error) {
	if s.o.Console == nil {
		return nil, status.Error(codes.FailedPrecondition, "this gateway has no console")
	}
	answer := &adminv1.OpenConsoleResponse{}
	var err error
	switch operator, user := r.GetOperatorCredential(), r.GetUserCredential(); {
	case operator == "" && user == "":
		err = status.Error(codes.InvalidArgument, "provide an operator credential, a user credential, or both")
	case len(operator) > maxConsoleCredential || len(user) > maxConsoleCredential:
		err = status.Errorf(codes.InvalidArgument, "a credential has more than %d bytes", maxConsoleCredential)
	default:
		answer.Code, answer.ExpiresAt, err = s.o.Console.Keep(operator, user)
		if err != nil {
			err = status.Error(codes.ResourceExhausted, err.Error())
		}
	}
	s.recordAction(ctx, audit.Operate, "console open", "", err)
	if err != nil {
		return nil, err
	}
	answer.HttpAddr, answer.Tls = s.o.Console.Addr()
	answer.PublicUrl = s.o.Console.PublicURL()
	return answer, nil
}
