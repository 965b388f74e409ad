package client

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func TestReconnectTerminal(t *testing.T) {
	for _, code := range []codes.Code{codes.Unauthenticated, codes.PermissionDenied, codes.InvalidArgument, codes.Aborted} {
		t.Run(code.String(), func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				notices := make(chan Notice, 10)
				o.OnNotice = func(n Notice) { notices <- n }
				c, p := g.connect(o, g.welcome)
				expect(t, notices)
				s := sendAsync(t, c, "ag::demo::x::1", "")
				p.nextSend()
				p.finish(status.Error(code, "enough"))
				expect(t, c.Done())
				if status.Code(errors.Unwrap(c.Err())) != code {
					t.Errorf("Err: %v", c.Err())
				}
				if got := outcomeOf(t, s); CodeOf(got.err) != CodeUnknownOutcome {
					t.Errorf("%+v", got)
				}
				if n, ok := expect(t, notices).(Disconnected); !ok || !n.Final {
					t.Errorf("notice: %v", n)
				}
				_, err := c.Send(t.Context(), "ag::demo::x::1", nil)
				if CodeOf(err) != CodeOf(c.Err()) || !NotStored(err) {
					t.Errorf("Send afterwards: %v", err)
				}
				if _, err := c.Receive(t.Context()); CodeOf(err) != CodeOf(c.Err()) {
					t.Errorf("Receive afterwards: %v", err)
				}
				if err := c.Close(t.Context()); err != nil {
					t.Errorf("Close afterwards: %v", err)
				}
			})
		})
	}
}

// After a break the old session may still hold the identity for a while.
func TestOwnIdentityIsHeldForAWhile(t *testing.T) {
	t.Run("then free", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, _ := g.connect(g.options(), g.welcome)
			g.cut()
			for range 5 {
				g.accept().finish(status.Error(codes.AlreadyExists, "DuplicateIdentityError: identity (…)"))
			}
			g.close(c, g.welcome())
		})
	})
	t.Run("for good", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, _ := g.connect(g.options(), g.welcome)
			g.cut()
			began := time.Now()
			for {
				select {
				case p := <-g.streams:
					p.finish(status.Error(codes.AlreadyExists, "held"))
					continue
				case <-c.Done():
				}
				break
			}
			if took := time.Since(began); took < heldFor || took > heldFor+2*DefaultMaxBackoff {
				t.Errorf("gave up after %s", took)
			}
			if !IsDuplicateIdentity(c.Err()) {
				t.Errorf("Err: %v", c.Err())
			}
		})
	})
}

// The code shows whether a gateway ended the session or the connection broke.
func TestCodesOfABreak(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		notices := make(chan Notice, 10)
		o.OnNotice = func(n Notice) { notices <- n }
		c, _ := g.connect(o, g.welcome)
		expect(t, notices)
		g.cut()
		p := g.welcome()
		if n, ok := expect(t, notices).(Disconnected); !ok || CodeOf(n.Err) != CodeConnection {
			t.Errorf("notice: %v", n)
		}
		expect(t, notices)
		p.finish(status.Error(codes.Unavailable, "draining"))
		if n, ok := expect(t, notices).(Disconnected); !ok || CodeOf(n.Err) != CodeUnavailable {
			t.Errorf("notice: %v", n)
		}
		g.close(c, g.welcome())
	})
}

// A client with a token source replaces an expired token at once.
func TestExpiredTokenIsReplacedAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o, n := g.options(), 0
		o.Token, o.MinBackoff = "", time.Minute
		o.MaxBackoff = o.MinBackoff
		o.TokenSource = func(context.Context) (string, error) { n++; return fmt.Sprint("token", n), nil }
		notices := make(chan Notice, 10)
		o.OnNotice = func(n Notice) { notices <- n }
		c, p := g.connect(o, g.welcome)
		expect(t, notices)
		for i := 2; i < 5; i++ {
			pass(20 * time.Second)
			began := time.Now()
			p.finish(status.Error(codes.Unauthenticated, "expired"))
			p = g.welcome()
			if got := p.init.GetCredentials()["authorization"]; got != fmt.Sprint("Bearer token", i) || p.init.GetResumeSessionId() == "" {
				t.Errorf("init: %v", p.init)
			}
			if took := time.Since(began); took != 0 {
				t.Errorf("came back after %s", took)
			}
			if n, ok := expect(t, notices).(Connected); !ok {
				t.Errorf("notice: %v", n)
			}
		}
		// The client backs off if a gateway ends every session that way.
		p.finish(status.Error(codes.Unauthenticated, "expired"))
		if n, ok := expect(t, notices).(Disconnected); !ok || n.Final || !IsUnauthenticated(n.Err) {
			t.Errorf("notice: %v", n)
		}
		g.close(c, g.welcome())
	})
}

func TestTokenIsFetchedAgainAfterExpiry(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o, n := g.options(), 0
		o.Token = ""
		failing := errors.New("down for an hour")
		o.TokenSource = func(context.Context) (string, error) {
			if n++; n > 1 && n < 10 {
				return "", failing
			}
			return fmt.Sprint("token", n), nil
		}
		c, p := g.connect(o, g.welcome)
		p.finish(status.Error(codes.Unauthenticated, "expired"))
		p = g.welcome()
		if got := p.init.GetCredentials()["authorization"]; got != "Bearer token10" {
			t.Errorf("credential: %q", got)
		}
		g.close(c, p)
	})
}
