//go:build integration

package compat

import (
	"bytes"
	"context"
	"crypto/rand"
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/client"
)

// testdata/client uses this workspace, and makes its calls as this user.
const workspace, caller = "acme", "erin"

type claims = jwt.MapClaims

func agentClaims(impl string) claims {
	return claims{"kind": "agent", "workspaces": []string{workspace}, "impl": impl, "spec": "*"}
}

func userClaims(name string) claims {
	return claims{"kind": "user", "user": name, "workspaces": []string{workspace}}
}

func workerClaims(impl string) claims {
	return claims{"kind": "task", "workspaces": []string{workspace}, "impl": impl}
}

func agentAddress(impl string) string { return client.Agent(workspace, impl, "1").Address() }

// token signs claims without the code of the working tree.
func (g *gateway) token(t *testing.T, c claims) string {
	t.Helper()
	now := time.Now()
	all := claims{"sub": "compat", "jti": rand.Text(), "iss": "aether", "aud": "aether", "iat": now.Unix(), "exp": now.Add(time.Hour).Unix()}
	maps.Copy(all, c)
	secret := bytes.TrimSuffix(try(os.ReadFile(g.keyFile)).or(t), []byte("\n"))
	return try(jwt.NewWithClaims(jwt.SigningMethodHS256, all).SignedString(secret)).or(t)
}

// peer is a client of the current SDK that records its notices.
type peer struct {
	*client.Client
	owner   *testing.T
	notices chan client.Notice
}

// ctx bounds one call. A peer can live longer than that limit, on a busy machine or at full size.
func (p *peer) ctx() context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	p.owner.Cleanup(cancel)
	return ctx
}

func (g *gateway) connect(t *testing.T, o client.Options) (*peer, error) {
	t.Helper()
	p := &peer{owner: t, notices: make(chan client.Notice, 1024)}
	o.Addr, o.WaitForIdentity = g.grpc, timeout
	o.OnNotice = func(n client.Notice) { p.notices <- n }
	var err error
	p.Client, err = client.Connect(p.ctx(), o)
	if err == nil {
		t.Cleanup(func() { _ = p.Close(p.ctx()) })
	}
	return p, err
}

func (g *gateway) agent(t *testing.T, impl string) *peer {
	t.Helper()
	return try(g.connect(t, client.Options{Identity: client.Agent(workspace, impl, "1"), Token: g.token(t, agentClaims(impl))})).or(t)
}

func (g *gateway) worker(t *testing.T, impl string) *peer {
	t.Helper()
	token := g.token(t, workerClaims(impl))
	return try(g.connect(t, client.Options{Identity: client.Task(workspace, impl), Token: token})).or(t)
}

func (g *gateway) user(t *testing.T, name string) (*peer, error) {
	t.Helper()
	token := g.token(t, userClaims(name))
	return g.connect(t, client.Options{Identity: client.User(name, "main"), Workspace: workspace, Token: token})
}

// next receives and acknowledges a message.
func (p *peer) next(t *testing.T) *client.Message {
	t.Helper()
	m := try(p.Receive(p.ctx())).or(t)
	m.Ack()
	return m
}

// backlog sends a last message to an address that p reads, and returns the
// payloads that p receives before it.
func (p *peer) backlog(t *testing.T, sender *peer, address string) (payloads []string) {
	t.Helper()
	last := try(sender.Send(sender.ctx(), address, []byte("end of the backlog"))).or(t)
	for m := p.next(t); m.ID != last.MessageID; m = p.next(t) {
		payloads = append(payloads, string(m.Payload))
	}
	return payloads
}

// expectNoGap discards the notices so far, of which none may report lost messages.
func (p *peer) expectNoGap(t *testing.T) {
	t.Helper()
	for len(p.notices) > 0 {
		if gap, ok := (<-p.notices).(client.Gap); ok {
			t.Errorf("%s got %+v", p.Address(), gap)
		}
	}
}

// expectJobs has a new worker do the jobs of a pool, which must be exactly want.
func (g *gateway) expectJobs(t *testing.T, impl string, want ...string) {
	t.Helper()
	w := g.worker(t, impl)
	var got []string
	for range want {
		m, err := w.Receive(w.ctx())
		if err != nil {
			t.Fatalf("pool %s delivered %q, want %q: %v", impl, got, want, err)
		}
		m.Ack()
		got = append(got, string(m.Payload))
	}
	got = append(got, w.backlog(t, w, "tb::"+workspace+"::"+impl)...)
	slices.Sort(got)
	equal(t, "jobs of pool "+impl, got, want)
	check(t, w.Close(w.ctx()))
}

// await returns the next notice of type N.
func await[N client.Notice](t *testing.T, p *peer) (notice N) {
	t.Helper()
	ctx := p.ctx()
	for {
		select {
		case n := <-p.notices:
			if n, ok := n.(N); ok {
				return n
			}
		case <-ctx.Done():
			t.Fatalf("%s got no %T", p.Address(), notice)
		}
	}
}

func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
