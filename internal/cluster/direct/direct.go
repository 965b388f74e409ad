// Package direct opens authenticated connections between gateways, through their HTTP ports.
//
// A gateway offers its address and a one-time secret to a peer, in a notice. The peer connects and
// asks for an upgrade, and each side proves that it knows the secret. With TLS the proofs cover the
// session's keys, so they authenticate the connection whatever names the certificate has.
package direct

import (
	"bufio"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/base/socket"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Path is where a [Port] is mounted on the HTTP port.
const Path = "/aether.peer"

const (
	offerKind   = "direct.offer"
	protocol    = "aether-peer/1"
	proofHeader = "X-Aether-Proof"
	// offerLifetime bounds a handshake, and is the least time between two offers to one peer.
	offerLifetime = 10 * time.Second
	// warnInterval is the least time between two warnings about one unreachable peer.
	warnInterval = 10 * time.Minute
)

// Conn is a connection to a peer. Its user reads from Reader, not from Conn.
type Conn struct {
	Conn   net.Conn
	Reader *bufio.Reader
}

// Options configure a [Port].
type Options struct {
	// Address returns the host and port at which peers reach the HTTP port, or "" if that is unknown.
	Address func() string
	// TLS reports that the HTTP port uses TLS. Peers that differ in this do not connect.
	TLS    bool
	Logger *slog.Logger
}

// offer is the notice that invites a peer.
type offer struct {
	Address string `json:"address"`
	TLS     bool   `json:"tls"`
	Secret  string `json:"secret"`
}

type pending struct {
	secret string // empty once it is used
	at     time.Time
}

// Port makes and accepts the connections of one gateway. It is safe for concurrent use.
type Port struct {
	o        Options
	lifetime time.Duration // of an offer

	mu        sync.Mutex
	notices   presence.Notices // nil unless the port runs
	connected func(gateway string, c Conn)
	offers    map[string]pending // by gateway

	warnings loglimit.Limiter
}

// New returns a port that rejects every request until it is started.
func New(o Options) *Port {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return &Port{o: o, lifetime: offerLifetime, offers: map[string]pending{}}
}

// Start begins to handle offers and requests. connected takes each new connection over, and must not
// block. It may be called shortly after stop has returned.
func (p *Port) Start(notices presence.Notices, connected func(gateway string, c Conn)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var dials sync.WaitGroup
	p.mu.Lock()
	p.notices, p.connected = notices, connected
	p.mu.Unlock()
	unlisten := notices.Listen(offerKind, func(n presence.Notice) {
		var o offer
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.notices == nil || json.Unmarshal(n.Payload, &o) != nil || o.TLS != p.o.TLS {
			return
		}
		dials.Go(func() {
			limited, cancel := context.WithTimeout(ctx, p.lifetime)
			defer cancel()
			if c, err := dial(limited, o); err == nil {
				connected(n.From, c)
			} else if ctx.Err() == nil {
				p.warn(n.From, o.Address, err)
			}
		})
	})
	return func() {
		unlisten()
		p.mu.Lock()
		p.notices = nil
		clear(p.offers)
		p.mu.Unlock()
		cancel()
		dials.Wait()
	}
}

func (p *Port) warn(gateway, address string, err error) {
	_, due := p.warnings.Allow(loglimit.Rate{Every: warnInterval}, time.Now(), gateway)
	if due {
		p.o.Logger.Warn("another gateway's HTTP port is unreachable; HTTP proxy calls pass through Redis, which is slower",
			"gateway", gateway, "address", address, "error", err)
	}
}

// Offer invites a gateway to connect, unless it was invited recently. It does not block.
func (p *Port) Offer(gateway string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.notices == nil || time.Since(p.offers[gateway].at) < p.lifetime {
		return
	}
	maps.DeleteFunc(p.offers, func(_ string, x pending) bool { return time.Since(x.at) >= p.lifetime })
	o := offer{Address: p.o.Address(), TLS: p.o.TLS, Secret: rand.Text()}
	p.offers[gateway] = pending{o.Secret, time.Now()}
	if payload, err := json.Marshal(o); err == nil && o.Address != "" {
		_ = p.notices.Send(gateway, offerKind, payload) // a later call offers again
	}
}

// The roles in a proof. They differ, so that neither side can return the other's.
const (
	dialer   = "dialer"
	acceptor = "acceptor"
)

// proof shows that a side knows a secret. session is nil without TLS.
func proof(secret, role string, session *tls.ConnectionState) (string, error) {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(role))
	if session != nil {
		keys, err := session.ExportKeyingMaterial("EXPORTER-"+protocol, nil, sha256.Size)
		if err != nil {
			return "", err
		}
		mac.Write(keys)
	}
	return hex.EncodeToString(mac.Sum(nil)), nil
}

func proves(given, secret, role string, session *tls.ConnectionState) bool {
	want, err := proof(secret, role, session)
	return err == nil && secret != "" && hmac.Equal([]byte(given), []byte(want))
}

// redeem uses up the offer whose secret a request proves. The gateway is empty if there is none.
func (p *Port) redeem(r *http.Request) (gateway, secret string, connected func(string, Conn)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for gateway, x := range p.offers {
		if time.Since(x.at) < p.lifetime && proves(r.Header.Get(proofHeader), x.secret, dialer, r.TLS) {
			p.offers[gateway] = pending{at: x.at}
			return gateway, x.secret, p.connected
		}
	}
	return "", "", nil
}

// ServeHTTP accepts the connection of an invited gateway. Every other request gets 404.
func (p *Port) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	gateway, secret, connected := p.redeem(r)
	own, err := proof(secret, acceptor, r.TLS)
	var conn net.Conn
	if gateway != "" && err == nil {
		conn, _, err = http.NewResponseController(w).Hijack() // the dialer sends nothing before the response
	}
	if conn == nil || err != nil {
		http.NotFound(w, r)
		return
	}
	_, err = fmt.Fprintf(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: %s\r\n%s: %s\r\n\r\n", protocol, proofHeader, own)
	if err != nil || conn.SetDeadline(time.Time{}) != nil {
		_ = conn.Close()
		return
	}
	conn = socket.Wrap(conn)
	connected(gateway, Conn{conn, bufio.NewReader(conn)})
}

// dial follows an offer. ctx limits only the handshake.
func dial(ctx context.Context, o offer) (_ Conn, err error) {
	raw, err := new(net.Dialer).DialContext(ctx, "tcp", o.Address)
	if err != nil {
		return Conn{}, err
	}
	stop := context.AfterFunc(ctx, func() { _ = raw.Close() })
	c, err := handshake(socket.Wrap(raw), o)
	if !stop() {
		err = ctx.Err()
	}
	if err != nil {
		_ = raw.Close()
	}
	return c, err
}

func handshake(conn net.Conn, o offer) (Conn, error) {
	var session *tls.ConnectionState
	if o.TLS {
		// The certificate need not name the address, so the acceptor's proof replaces its check.
		secured := tls.Client(conn, &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS13, NextProtos: []string{"http/1.1"}})
		if err := secured.Handshake(); err != nil {
			return Conn{}, err
		}
		conn, session = secured, new(secured.ConnectionState())
	}
	own, err := proof(o.Secret, dialer, session)
	if err != nil {
		return Conn{}, err
	}
	_, err = fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: Upgrade\r\nUpgrade: %s\r\n%s: %s\r\n\r\n", Path, o.Address, protocol, proofHeader, own)
	if err != nil {
		return Conn{}, err
	}
	reader := bufio.NewReader(conn)
	response, err := http.ReadResponse(reader, nil) //nolint:bodyclose // the caller closes the connection, or keeps it
	if err != nil {
		return Conn{}, err
	}
	if response.StatusCode != http.StatusSwitchingProtocols || !proves(response.Header.Get(proofHeader), o.Secret, acceptor, session) {
		return Conn{}, errors.New("the server at that address is not the gateway")
	}
	return Conn{conn, reader}, nil
}
