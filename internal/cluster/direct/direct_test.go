package direct

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// node is a gateway whose notices go to the test.
type node struct {
	presence.Dispatcher
	*Port
	sent  chan []byte
	conns chan Conn
}

func (n *node) Send(_, _ string, payload []byte) error {
	n.sent <- payload
	return nil
}

func serve(t *testing.T, secure bool, h http.Handler) (address string) {
	s := httptest.NewUnstartedServer(h)
	if t.Cleanup(s.Close); secure {
		s.StartTLS()
	} else {
		s.Start()
	}
	return s.Listener.Addr().String()
}

func start(t *testing.T, secure bool) *node {
	n := &node{sent: make(chan []byte, 8), conns: make(chan Conn, 8)}
	var address string
	n.Port = New(Options{TLS: secure, Address: func() string { return address }})
	n.lifetime = time.Hour
	address = serve(t, secure, n.Port)
	t.Cleanup(n.Close)
	t.Cleanup(n.Start(n, func(gateway string, c Conn) {
		t.Cleanup(func() { c.Conn.Close() })
		fmt.Fprintln(c.Conn, "to", gateway)
		n.conns <- c
	}))
	return n
}

// invitation returns an offer that does not expire during the test.
func (n *node) invitation(t *testing.T) (o offer) {
	t.Helper()
	n.Offer("b")
	if err := json.Unmarshal(<-n.sent, &o); err != nil {
		t.Fatal(err)
	}
	return o
}

func TestAnOfferConnectsTwoGateways(t *testing.T) {
	t.Parallel()
	for _, secure := range []bool{false, true} {
		a, b := start(t, secure), start(t, secure)
		payload, _ := json.Marshal(a.invitation(t))
		b.Put(presence.Notice{From: "a", Kind: offerKind, Payload: payload})
		for n, want := range map[*node]string{a: "to a\n", b: "to b\n"} {
			select {
			case c := <-n.conns:
				if got, err := c.Reader.ReadString('\n'); got != want {
					t.Errorf("read %q, %v; want %q", got, err, want)
				}
			case <-time.After(testtier.HangGuard):
				t.Fatal("no connection")
			}
		}
		if a.Offer("b"); len(a.sent) > 0 {
			t.Error("a second offer followed at once")
		}
	}
}

func TestOnlyTheInvitedGatewayConnectsAndOnlyOnce(t *testing.T) {
	t.Parallel()
	a := start(t, false)
	o := a.invitation(t)
	for i, secret := range []string{"", "guessed", o.Secret, o.Secret, ""} {
		c, err := dial(t.Context(), offer{Address: o.Address, Secret: secret})
		if (err == nil) != (i == 2) {
			t.Errorf("attempt %d: %v", i, err)
		}
		if err == nil {
			c.Conn.Close()
			<-a.conns
		}
	}
}

func TestAnExpiredOfferIsRejected(t *testing.T) {
	t.Parallel()
	a := start(t, false)
	o := a.invitation(t)
	a.mu.Lock()
	a.offers["b"] = pending{o.Secret, time.Now().Add(-a.lifetime)}
	a.mu.Unlock()
	if _, err := dial(t.Context(), o); err == nil {
		t.Error("an expired offer was accepted")
	}
}

// A server at the offered address can neither return the dialer's proof, nor pass it on.
func TestAnotherServerCannotStandIn(t *testing.T) {
	t.Parallel()
	a := start(t, true)
	o := a.invitation(t)
	gateway := o.Address
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}
	o.Address = serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		passed, _ := http.NewRequestWithContext(r.Context(), http.MethodGet, "https://"+gateway+Path, nil)
		passed.Header = r.Header
		response, err := transport.RoundTrip(passed)
		if err != nil {
			t.Error(err)
			return
		}
		if response.Body.Close(); response.StatusCode != http.StatusNotFound {
			t.Errorf("the proof of another TLS session got %s", response.Status)
		}
		conn, _, _ := http.NewResponseController(w).Hijack()
		defer conn.Close()
		io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\n"+proofHeader+": "+r.Header.Get(proofHeader)+"\r\n\r\n")
	}))
	if _, err := dial(t.Context(), o); err == nil {
		t.Error("the dialer accepted its own proof")
	}
}
