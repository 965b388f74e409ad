package auth

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"math/big"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// publisher is a key server, with a JWKS that reads it and a fake clock.
type publisher struct {
	*JWKS
	v       *Verifier
	fetches atomic.Int64
	handler atomic.Value // of func(http.ResponseWriter, *http.Request)
	log     *syncBuffer

	mu  sync.Mutex
	now time.Time
}

type syncBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (s *syncBuffer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.Write(p)
}

func (s *syncBuffer) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.String()
}

type handler = func(http.ResponseWriter, *http.Request)

func newPublisher(t *testing.T, keys ...map[string]any) *publisher {
	t.Helper()
	p := &publisher{now: now, log: new(syncBuffer)}
	p.publish(keys...)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.fetches.Add(1)
		p.handler.Load().(handler)(w, r)
	}))
	t.Cleanup(server.Close)
	p.JWKS = must[*JWKS](t)(NewJWKS(JWKSOptions{
		URL: server.URL + "/keys?secret=hidden", Issuer: "https://idp", Clock: p.clock, Logger: slog.New(slog.NewTextHandler(p.log, nil)),
	}))
	p.v, _ = setup(t, func(o *Options) { o.Keys = p.JWKS })
	return p
}

func (p *publisher) clock() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.now
}

func (p *publisher) advance(d time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.now = p.now.Add(d)
}

func (p *publisher) respond(a handler) { p.handler.Store(a) }

func (p *publisher) publish(keys ...map[string]any) {
	if keys == nil {
		keys = []map[string]any{}
	}
	document, err := json.Marshal(map[string]any{"keys": keys})
	if err != nil {
		panic(err)
	}
	p.respond(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(document) })
}

func b64(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

// published returns the public key of a pair as a JSON Web Key.
func published(id string, pair crypto.Signer) map[string]any {
	m := map[string]any{"kid": id, "use": "sig"}
	switch k := pair.Public().(type) {
	case *rsa.PublicKey:
		m["kty"], m["n"], m["e"] = "RSA", b64(k.N.Bytes()), b64(big.NewInt(int64(k.E)).Bytes())
	case *ecdsa.PublicKey:
		point, err := k.Bytes()
		if err != nil {
			panic(err)
		}
		half := 1 + len(point)/2
		m["kty"], m["crv"], m["x"], m["y"] = "EC", k.Params().Name, b64(point[1:half]), b64(point[half:])
	case ed25519.PublicKey:
		m["kty"], m["crv"], m["x"] = "OKP", "Ed25519", b64(k)
	}
	return m
}

// token mints a token with the publisher's issuer.
func (p *publisher) token(t *testing.T, id string, pair crypto.Signer) string {
	t.Helper()
	c := agentClaims()
	c.Issuer, c.IssuedAt, c.ExpiresAt = "https://idp", p.clock(), p.clock().Add(time.Hour)
	return mint(t, must[Key](t)(NewSigner(id, pair)), c)
}

func (p *publisher) accepts(t *testing.T, what, token string) {
	t.Helper()
	v, _ := setup(t, func(o *Options) { o.Keys, o.Clock = p.JWKS, p.clock })
	if _, err := v.Verify(context.Background(), token); err != nil {
		t.Errorf("%s: %v", what, err)
	}
}

func (p *publisher) rejects(t *testing.T, what, token string, want error) {
	t.Helper()
	v, _ := setup(t, func(o *Options) { o.Keys, o.Clock = p.JWKS, p.clock })
	assertRejected(t, v, what, token, want)
}

func TestJWKS(t *testing.T) {
	t.Parallel()
	all := pairs()
	p := newPublisher(t, published("r", all[RS256]), published("e", all[ES256]), published("d", all[EdDSA]))
	if p.Err() == nil {
		t.Error("Err is nil before the first fetch")
	}
	for id, alg := range map[string]string{"r": RS256, "e": ES256, "d": EdDSA} {
		p.accepts(t, alg, p.token(t, id, all[alg]))
	}
	if p.fetches.Load() != 1 || p.Err() != nil {
		t.Errorf("%d fetches, %v", p.fetches.Load(), p.Err())
	}
	// A key is valid only for its publisher's issuer.
	c := agentClaims()
	p.rejects(t, "the gateway's own issuer", mint(t, must[Key](t)(NewSigner("d", all[EdDSA])), c), ErrIssuer)
	// A public key must not work as an HMAC secret.
	p.rejects(t, "HS256", forge(t, map[string]any{"alg": HS256, "kid": "d"}, goodPayload(), string(all[EdDSA].Public().(ed25519.PublicKey))), ErrAlgorithm)
}

// A new key is accepted as soon as a token names it. An old key is accepted until the next fetch.
func TestJWKSRotation(t *testing.T) {
	t.Parallel()
	old, fresh := newPair(t, ES256), newPair(t, ES256)
	p := newPublisher(t, published("old", old))
	p.accepts(t, "old", p.token(t, "old", old))
	p.publish(published("new", fresh))
	p.advance(missFetchInterval)
	v, _ := setup(t, func(o *Options) { o.Keys, o.Clock = p.JWKS, p.clock })
	used, err := v.Verify(context.Background(), p.token(t, "old", old))
	if err != nil || used.Withdrawn() {
		t.Fatal(err)
	}
	changes := 0
	p.OnChange(func() { changes++ })
	p.accepts(t, "new", p.token(t, "new", fresh))
	p.rejects(t, "withdrawn", p.token(t, "old", old), ErrUnknownKey)
	if !used.Withdrawn() || changes != 1 {
		t.Errorf("%d change callbacks", changes)
	}
	used, err = v.Verify(context.Background(), p.token(t, "new", fresh))
	p.advance(2 * DefaultJWKSMaxStale)
	if err != nil || used.Withdrawn() {
		t.Error("keys that cannot be fetched count as withdrawn")
	}
}

// Tokens with made-up kids cause one fetch per interval.
func TestJWKSUnknownKid(t *testing.T) {
	t.Parallel()
	pair := newPair(t, EdDSA)
	p := newPublisher(t, published("k", pair))
	if err := p.Fetch(context.Background()); err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	for i := range 50 {
		token := p.token(t, fmt.Sprint("made-up ", i), pair)
		wg.Go(func() { p.rejects(t, "made up", token, ErrUnknownKey) })
	}
	wg.Wait()
	if n := p.fetches.Load(); n != 2 {
		t.Errorf("%d fetches", n)
	}
	p.advance(missFetchInterval)
	p.rejects(t, "made up", p.token(t, "x", pair), ErrUnknownKey)
	p.accepts(t, "known", p.token(t, "k", pair))
	if n := p.fetches.Load(); n != 3 {
		t.Errorf("%d fetches", n)
	}
}

// A stale kid uses up the fetch. A token under a new key must then be retryable, and not for long.
func TestJWKSNewKeyAfterAStaleKid(t *testing.T) {
	t.Parallel()
	old, fresh := newPair(t, EdDSA), newPair(t, EdDSA)
	p := newPublisher(t, published("old", old))
	code := func(id string, pair crypto.Signer) codes.Code {
		_, err := p.v.Verify(context.Background(), p.token(t, id, pair))
		return Code(err)
	}
	if got := code("stale", old); got != codes.Unauthenticated {
		t.Errorf("a kid that a fresh key set lacks: %s", got)
	}
	p.publish(published("old", old), published("new", fresh))
	if got := code("new", fresh); got != codes.Unavailable {
		t.Errorf("a new kid before the next fetch: %s", got)
	}
	_, err := p.v.Verify(context.Background(), p.token(t, "new", fresh))
	delay := Status(err).Details()[0].(*errdetails.RetryInfo).GetRetryDelay().AsDuration()
	p.advance(delay)
	if got := code("new", fresh); got != codes.OK || delay > 5*time.Second {
		t.Errorf("a new kid after the advised %s: %s", delay, got)
	}
	p.advance(5 * time.Second)
	p.respond(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	if got := code("newer", fresh); got != codes.Unavailable {
		t.Errorf("a new kid while fetches fail: %s", got)
	}
}

// An invalid response leaves the keys unchanged until MaxStale.
func TestJWKSInvalidResponses(t *testing.T) {
	t.Parallel()
	pair := newPair(t, EdDSA)
	p := newPublisher(t, published("k", pair))
	if err := p.Fetch(context.Background()); err != nil {
		t.Fatal(err)
	}
	many := make([]map[string]any, maxJWKEntries+1)
	usable := make([]map[string]any, maxJWKSKeys+1)
	for i := range many {
		many[i] = map[string]any{"kty": "EC", "crv": "P-521"}
	}
	for i := range usable {
		usable[i] = published(fmt.Sprint(i), pair)
	}
	for name, configure := range map[string]func(){
		"empty":            func() { p.respond(func(http.ResponseWriter, *http.Request) {}) },
		"no keys":          func() { p.publish() },
		"no usable key":    func() { p.publish(map[string]any{"kty": "oct", "k": "c2VjcmV0", "kid": "k", "alg": HS256}) },
		"too many entries": func() { p.publish(many...) },
		"too many keys":    func() { p.publish(usable...) },
		"an error": func() {
			p.respond(func(w http.ResponseWriter, _ *http.Request) {
				http.Error(w, `{"keys":[]}`, http.StatusInternalServerError)
			})
		},
		"a redirect": func() {
			p.respond(func(w http.ResponseWriter, r *http.Request) {
				http.Redirect(w, r, "https://idp.example/", http.StatusFound)
			})
		},
		"no JSON": func() { p.respond(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>") }) },
		"huge": func() {
			p.respond(func(w http.ResponseWriter, _ *http.Request) {
				_, _ = io.WriteString(w, `{"keys":[`+strings.Repeat(" ", maxJWKS)+`]}`)
			})
		},
		"cut": func() {
			p.respond(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Length", "1000")
				_, _ = io.WriteString(w, `{"keys":[`)
			})
		},
	} {
		configure()
		err := p.Fetch(context.Background())
		if err == nil || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%s: %v", name, err)
		}
		p.accepts(t, name, p.token(t, "k", pair))
	}
	p.advance(DefaultJWKSMaxStale)
	p.rejects(t, "stale", p.token(t, "k", pair), ErrKeysUnavailable)
	if p.Err() == nil {
		t.Error("Err is nil for stale keys")
	}
	p.publish(published("k", pair))
	if err := p.Fetch(context.Background()); err != nil {
		t.Fatal(err)
	}
	p.accepts(t, "back", p.token(t, "k", pair))
	if strings.Contains(p.log.String(), "hidden") {
		t.Error("the log shows the whole URL")
	}
}

// During a slow fetch, cached keys stay valid and a waiting caller can cancel.
func TestJWKSSlowFetch(t *testing.T) {
	t.Parallel()
	pair := newPair(t, EdDSA)
	p := newPublisher(t, published("k", pair))
	if err := p.Fetch(context.Background()); err != nil {
		t.Fatal(err)
	}
	requested, release := make(chan struct{}), make(chan struct{})
	p.respond(func(http.ResponseWriter, *http.Request) {
		close(requested)
		<-release
	})
	unknown := p.token(t, "x", pair)
	done := make(chan error, 1)
	go func() {
		_, err := p.v.Verify(context.Background(), unknown)
		done <- err
	}()
	<-requested
	p.accepts(t, "known", p.token(t, "k", pair))
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if keys, err := p.Lookup(ctx, "x", true); keys != nil || !errors.Is(err, ErrUnknownKey) {
		t.Errorf("%v, %v", keys, err)
	}
	// The caller that started the fetch gets its error after fetchTimeout.
	if err := <-done; !errors.Is(err, ErrUnknownKey) {
		t.Error(err)
	}
	close(release)
}

// Without any keys, the error is "unavailable" and not "invalid token".
func TestJWKSUnavailableAtStartup(t *testing.T) {
	t.Parallel()
	pair := newPair(t, EdDSA)
	p := newPublisher(t)
	p.rejects(t, "no keys yet", p.token(t, "k", pair), ErrKeysUnavailable)
	p.publish(published("k", pair))
	p.rejects(t, "within the fetch interval", p.token(t, "k", pair), ErrKeysUnavailable)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		p.Watch(ctx)
	}()
	testwait.Patience{Limit: 30 * time.Second}.Await(t, "the keys are fetched", func() bool { return p.Err() == nil })
	cancel()
	<-done
	p.accepts(t, "there", p.token(t, "k", pair))
}

// A changed key set cannot give an existing kid another algorithm.
func TestJWKSPinsTheAlgorithmOfAKid(t *testing.T) {
	t.Parallel()
	first, second, other := newPair(t, ES256), newPair(t, EdDSA), newPair(t, ES256)
	p := newPublisher(t, published("k", first), published("l", first))
	fetch := func() {
		t.Helper()
		if err := p.Fetch(context.Background()); err != nil {
			t.Fatal(err)
		}
	}
	fetch()
	p.publish(published("k", second), published("l", first))
	fetch()
	p.rejects(t, "swapped", p.token(t, "k", second), ErrUnknownKey)
	p.rejects(t, "the key from before", p.token(t, "k", first), ErrUnknownKey)
	p.accepts(t, "the others", p.token(t, "l", first))
	if !strings.Contains(p.log.String(), "was for ES256 and is now for EdDSA") {
		t.Error(p.log)
	}
	p.publish(published("k", other))
	fetch()
	p.accepts(t, "another key of the same algorithm", p.token(t, "k", other))
	p.rejects(t, "the key from before", p.token(t, "k", first), ErrSignature)

	// A kid with two keys is ambiguous, so both are rejected.
	p.publish(published("k", first), published("k", other), published("l", first))
	fetch()
	p.rejects(t, "twice", p.token(t, "k", first), ErrUnknownKey)
	p.accepts(t, "the others", p.token(t, "l", first))
}

// The least recently seen pins are evicted.
func TestJWKSPinsAreBounded(t *testing.T) {
	t.Parallel()
	pair := newPair(t, EdDSA)
	p := newPublisher(t)
	for i := range maxPins + 10 {
		p.publish(published(fmt.Sprint(i), pair), published("always", pair))
		p.advance(time.Second)
		if err := p.Fetch(context.Background()); err != nil {
			t.Fatal(err)
		}
	}
	if _, kept := p.pins["always"]; len(p.pins) != maxPins || !kept {
		t.Errorf("%d pins", len(p.pins))
	}
}

func TestJWKSURL(t *testing.T) {
	t.Parallel()
	for url, ok := range map[string]bool{
		"https://idp.example/keys": true, "http://127.0.0.1:1/": true, "http://[::1]/": true, "http://localhost/": true,
		"http://idp.example/": false, "http://127.0.0.1.example/": false, "http://localhost.example/": false, "https://u:p@idp.example/": false,
		"ftp://idp.example/": false, "/keys": false, "": false, "https:///keys": false, "file:///etc/passwd": false,
	} {
		if _, err := NewJWKS(JWKSOptions{URL: url}); (err == nil) != ok {
			t.Errorf("%q: %v", url, err)
		}
	}
}

// The key server's certificate must be trusted.
func TestJWKSOverTLS(t *testing.T) {
	t.Parallel()
	document, _ := json.Marshal(map[string]any{"keys": []any{published("k", pairs()[EdDSA])}})
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(document) }))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	unknown := must[*JWKS](t)(NewJWKS(JWKSOptions{URL: server.URL}))
	if err := unknown.Fetch(context.Background()); err == nil || unknown.Err() == nil {
		t.Error("fetched keys from an untrusted server")
	}
	roots := x509.NewCertPool()
	roots.AddCert(server.Certificate())
	known := must[*JWKS](t)(NewJWKS(JWKSOptions{URL: server.URL, TLS: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}))
	if err := known.Fetch(context.Background()); err != nil {
		t.Error(err)
	}
}
