package admin

import (
	"context"
	"errors"
	"net"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Verifier checks credentials.
type Verifier interface {
	// VerifyRequest finds the credential of a call and verifies it.
	VerifyRequest(ctx context.Context, request auth.Request) (*auth.Credential, error)
}

// Operator is the authenticated caller of an admin call.
type Operator struct {
	// Name is the subject of the credential, or its id, for the audit.
	Name string
	// ExpiresAt is the credential's expiry; zero means never.
	ExpiresAt time.Time

	credential *auth.Credential
}

type operatorKey struct{}

// operatorOf returns the caller. It is empty if the call did not pass a [Gate].
func operatorOf(ctx context.Context) Operator {
	o, _ := ctx.Value(operatorKey{}).(Operator)
	return o
}

// Gate admits only calls with an operator's credential, and those of a viewer to the methods [forViewers].
type Gate struct {
	Verifier Verifier
	// Failures throttles IP addresses whose credentials fail; nil throttles none.
	Failures *auth.Failures
	// Refused records denied calls; nil records nothing.
	Refused *audit.Recorder
}

// Open returns the context for a call with this credential, or the status that denies it. The
// context ends when the credential expires, with [auth.ErrExpired] as its cause. Anything but a
// valid credential of these kinds is denied, and counts against the caller's IP address.
func (g *Gate) Open(ctx context.Context, request auth.Request) (context.Context, context.CancelFunc, error) {
	if g == nil || g.Verifier == nil {
		return nil, nil, status.Error(codes.PermissionDenied, "this gateway has no admin API")
	}
	from, actor := request.Transport.Peer, host(ctx)
	wait, err := g.Failures.Admit(from), error(nil)
	if wait == 0 {
		var admitted context.Context
		var cancel context.CancelFunc
		if admitted, cancel, err = g.open(ctx, request); err == nil {
			g.Failures.Succeeded(from)
			if mayCall(admitted) {
				return admitted, cancel, nil
			}
			cancel()
			actor, err = operatorOf(admitted).Name, errOperatorsOnly
		} else if code := status.Code(err); code == codes.Unauthenticated || code == codes.PermissionDenied {
			wait, _ = g.Failures.Failed(from)
		}
	}
	if wait > 0 {
		err = auth.ThrottledStatus(wait)
	}
	st := status.Convert(err)
	g.Refused.Record(audit.Event{
		Kind: audit.Refusal, Actor: actor, Action: "operate", Outcome: audit.Refused, Reason: st.Code().String(), Detail: st.Message(),
	})
	return nil, nil, err
}

// host is the host of an unauthenticated caller.
func host(ctx context.Context) string {
	p, ok := peer.FromContext(ctx)
	if !ok {
		return "unknown"
	}
	if host, _, err := net.SplitHostPort(p.Addr.String()); err == nil {
		return host
	}
	return p.Addr.String()
}

func (g *Gate) open(ctx context.Context, request auth.Request) (context.Context, context.CancelFunc, error) {
	credential, err := g.Verifier.VerifyRequest(ctx, request)
	if err != nil {
		return nil, nil, status.Error(auth.Code(err), err.Error())
	}
	if !credential.IsStaff() {
		return nil, nil, status.Errorf(codes.PermissionDenied, "the credential is of kind %s; operator commands need one of "+wireerr.PhraseNeedsOperator, credential.Kind)
	}
	// The leeway applies only to connecting. A call must end with its credential, so an expired one
	// is rejected here.
	if !credential.ExpiresAt.IsZero() && !time.Now().Before(credential.ExpiresAt) {
		return nil, nil, status.Error(auth.Code(auth.ErrExpired), auth.ErrExpired.Error())
	}
	o := Operator{Name: credential.Subject, ExpiresAt: credential.ExpiresAt, credential: credential}
	if o.Name == "" {
		o.Name = credential.ID
	}
	ctx = context.WithValue(ctx, operatorKey{}, o)
	if o.ExpiresAt.IsZero() { // an API key that does not expire
		ctx, cancel := context.WithCancel(ctx)
		return ctx, cancel, nil
	}
	ctx, cancel := context.WithDeadlineCause(ctx, o.ExpiresAt, auth.ErrExpired)
	return ctx, cancel, nil
}

// ended is the status of a failed call: the expiry of the credential if that caused it, or else the
// call's own status.
func ended(ctx context.Context, err error) error {
	if err == nil || !errors.Is(context.Cause(ctx), auth.ErrExpired) {
		return err
	}
	return status.Error(codes.Unauthenticated, "the credential expired during the call")
}
