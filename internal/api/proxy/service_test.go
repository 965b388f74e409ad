package proxy

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"net/http"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// node is one of two gateways in memory. The target is always at "far".
type node struct {
	presence.Dispatcher
	id    string
	other *node
}

func (n *node) Send(_, kind string, payload []byte) error {
	n.other.Put(presence.Notice{From: n.id, Kind: kind, Payload: bytes.Clone(payload)})
	return nil
}
func (n *node) Held(string) (bool, bool)             { return true, true }
func (n *node) Lookup(string) (presence.Entry, bool) { return presence.Entry{Instance: "far"}, true }
func (n *node) Self() presence.Instance              { return presence.Instance{ID: n.id} }
func (n *node) Instances() ([]presence.Instance, bool) {
	return []presence.Instance{n.Self(), n.other.Self()}, true
}

type noGrants struct{}

func (noGrants) Lookup(context.Context) error { return nil }
func (noGrants) AuthorizeHTTP(*acl.Principal, string, *aetherv1.AuthorizationContext, address.Address, string) (*aetherv1.AuthorizationContext, bool, *wireerr.Error) {
	return nil, false, nil
}

func (n *node) start(t *testing.T) *Service {
	peers := rpc.NewPeers(n, nil)
	r := New(Options{Network: n, Peers: peers, Grants: noGrants{}})
	t.Cleanup(func() {
		r.Close()
		peers.Close()
		n.Close()
	})
	return r
}

// serveEcho attaches a target that returns each request's body.
func serveEcho(t *testing.T, r *Service, a address.Address) {
	wake := newWaker()
	port := r.Attach(Party{Address: a, Flow: true, Serves: true, Wake: wake.wake})
	go r.pump(t.Context(), port, wake, httpcall.New(httpcall.Options{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.Copy(w, r.Body) }),
		Send:    port.sender(Caller{}),
	}))
}

// The black-box suite runs without the race detector, so this test covers the shared buffers.
func TestCancelledCallsDoNotDisturbOthers(t *testing.T) {
	t.Parallel()
	near, far := &node{id: "near"}, &node{id: "far"}
	near.other, far.other = far, near
	relays := []*Service{near.start(t), far.start(t)}
	a, _ := address.Parse(testTarget)
	serveEcho(t, relays[1], a)
	from := Caller{Principal: &acl.Principal{Kind: acl.Agent, Address: a, Workspace: "w"}}
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	var calls sync.WaitGroup
	for seed := range byte(48) {
		calls.Go(func() {
			source := rand.NewChaCha8([32]byte{seed})
			want := make([]byte, rand.New(source).IntN(1<<(seed%21)))
			source.Read(want)
			req, _ := http.NewRequestWithContext(ctx, "POST", "http://target/", bytes.NewReader(want))
			response, err := relays[seed%2].RoundTrip(from, testTarget, req)
			if err != nil {
				t.Error(err)
				return
			}
			defer response.Body.Close()
			if seed%3 == 0 {
				want = want[:len(want)/3]
			}
			if got, err := io.ReadAll(io.LimitReader(response.Body, int64(len(want)))); err != nil || !bytes.Equal(got, want) {
				t.Errorf("call %d: %d of %d bytes, %v", seed, len(got), len(want), err)
			}
		})
	}
	calls.Wait()
	for _, r := range relays {
		for open, buffered := r.Load(); open+buffered > 0; open, buffered = r.Load() {
			if time.Sleep(time.Millisecond); ctx.Err() != nil {
				t.Fatalf("%d calls and %d bytes are left", open, buffered)
			}
		}
	}
}
