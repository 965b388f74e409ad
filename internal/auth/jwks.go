package auth

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// The defaults of JWKSOptions, and the limits of a fetch.
const (
	DefaultJWKSRefresh  = 5 * time.Minute
	DefaultJWKSMaxStale = time.Hour

	// missFetchInterval is the minimum time between two fetches for unknown kids. A token
	// signed with a new key may have to wait that long.
	missFetchInterval = 2 * time.Second
	maxBackoff        = 30 * time.Second // between failed fetches
	fetchTimeout      = 5 * time.Second  // for the whole response
	maxJWKS           = 256 << 10        // bytes of the decompressed response
	maxPins           = 256              // kids whose algorithm is remembered
)

// JWKSOptions configure a JWKS. URL or Discover is required.
type JWKSOptions struct {
	// URL locates the key set. It must be https, or http on loopback.
	URL string
	// Discover takes the URL from the OpenID configuration of Issuer, at each fetch.
	Discover bool
	// TokenFile holds a bearer token for the requests; "" sends none.
	TokenFile string
	// Issuer is the only issuer for which these keys are valid. "" means the Verifier's.
	Issuer string
	// Kinds limits the kind claim of the tokens. Empty allows all kinds.
	Kinds []string
	// Refresh is the interval between fetches, and so the longest time for which a removed key
	// stays valid while fetches succeed. Zero means DefaultJWKSRefresh.
	Refresh time.Duration
	// MaxStale is how long the keys stay valid after the last successful fetch. Zero means
	// DefaultJWKSMaxStale.
	MaxStale time.Duration
	// TLS configures the requests. Nil uses the system's roots.
	TLS *tls.Config
	// Logger receives key changes and failures. It may be nil.
	Logger *slog.Logger
	// Clock defaults to time.Now.
	Clock func() time.Time
}

// JWKS caches the JSON Web Key Set of another server. It starts empty, and [JWKS.Watch] keeps
// it current. It is safe for concurrent use.
//
// A kid is pinned to the algorithm with which it first appeared. A key that reuses the kid
// with another algorithm is rejected. A response that is missing, slow, too large or without a
// usable key leaves the cache unchanged.
type JWKS struct {
	o    JWKSOptions
	host string // for logs and errors: the rest of the URL may hold a secret
	http *http.Client
	// changed is the OnChange callback, or nil.
	changed func()
	set     atomic.Pointer[fetched]

	mu       sync.Mutex
	flight   chan struct{} // closed when the fetch in flight ends; nil if there is none
	lastMiss time.Time     // when an unknown kid last caused a fetch
	err      error         // the error of the last fetch
	problem  string        // the last logged problems of the key set
	pins     map[string]pin
}

type fetched struct {
	keys *Keys
	at   time.Time
}

// pin is the algorithm of a kid, and the time when the kid was last seen.
type pin struct {
	alg string
	at  time.Time
}

var _ KeySource = (*JWKS)(nil)

// NewJWKS checks the options. It fetches nothing yet.
func NewJWKS(o JWKSOptions) (*JWKS, error) {
	if o.Discover {
		o.URL = strings.TrimSuffix(o.Issuer, "/") + discoveryPath
	}
	u, err := parseKeysURL(o.URL)
	if err != nil {
		return nil, err
	}
	setDefault(&o.Refresh, DefaultJWKSRefresh, o.Refresh <= 0)
	setDefault(&o.MaxStale, DefaultJWKSMaxStale, o.MaxStale <= 0)
	setDefault(&o.Logger, slog.New(slog.DiscardHandler), o.Logger == nil)
	setDefault(&o.Clock, time.Now, o.Clock == nil)
	return &JWKS{o: o, host: u.Host, pins: map[string]pin{}, http: &http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, TLSClientConfig: o.TLS, ForceAttemptHTTP2: true,
			// Fetches are minutes apart, so an idle connection would go stale.
			DisableKeepAlives: true, MaxResponseHeaderBytes: 64 << 10, TLSHandshakeTimeout: fetchTimeout,
		},
		// Only the operator decides where the keys come from.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}, nil
}

func setDefault[T any](field *T, value T, unset bool) {
	if unset {
		*field = value
	}
}

// Lookup implements KeySource. For a kid that it does not know, or without any
// keys, it fetches them, or waits for a fetch in flight. It starts at most one
// fetch in two seconds. A kid is finally unknown only after a successful fetch
// of its own; otherwise the error also wraps ErrKeyPending.
func (j *JWKS) Lookup(ctx context.Context, kid string, named bool) ([]Key, error) {
	if keys, err := j.cached(ctx, kid, named); err == nil {
		return keys, nil
	}
	fresh := j.fetchOnMiss(ctx)
	keys, err := j.cached(ctx, kid, named)
	if errors.Is(err, ErrUnknownKey) && !fresh {
		return nil, errKeyPending
	}
	return keys, err
}

var errKeyPending = fmt.Errorf("%w: %w", ErrKeyPending, ErrUnknownKey)

func (j *JWKS) cached(ctx context.Context, kid string, named bool) ([]Key, error) {
	set := j.current()
	if set == nil {
		return nil, ErrKeysUnavailable
	}
	return set.Lookup(ctx, kid, named)
}

// current returns the key set, or nil if there is none or it is older than MaxStale.
func (j *JWKS) current() *Keys {
	set := j.set.Load()
	if set == nil || j.o.Clock().Sub(set.at) >= j.o.MaxStale {
		return nil
	}
	return set.keys
}

// OnChange sets a callback that runs in the fetching goroutine, with the lock held, after the
// keys have changed. Call it before the first fetch.
func (j *JWKS) OnChange(changed func()) { j.changed = changed }

// Holds implements KeySource. It ignores MaxStale, because a failed fetch does not withdraw a
// key. Before the first fetch it reports false: any key is then another source's.
func (j *JWKS) Holds(k Key) bool {
	set := j.set.Load()
	return set != nil && set.keys.Holds(k)
}

// Err returns the reason why there are no usable keys, or nil.
func (j *JWKS) Err() error {
	if j.current() != nil {
		return nil
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.err != nil {
		return j.err
	}
	return fmt.Errorf("the keys of %s have not been fetched yet", j.host)
}

// Watch fetches the keys at the refresh interval until the context ends. It retries a failed
// fetch sooner, with exponential backoff.
func (j *JWKS) Watch(ctx context.Context) {
	// Jitter keeps gateways that started together from fetching together.
	regular := delay.Exponential{First: j.o.Refresh, Max: j.o.Refresh, Jitter: 0.2}
	retry := delay.Exponential{First: time.Second, Max: min(maxBackoff, j.o.Refresh), Jitter: 0.2}
	for failures := 0; ; {
		wait := regular.Delay(0)
		if j.Fetch(ctx) == nil {
			failures = 0
		} else {
			wait = retry.Delay(failures)
			failures++
		}
		if !delay.Sleep(ctx, wait) {
			return
		}
	}
}

// Fetch fetches the keys now, or waits for the fetch in flight. It takes five seconds at most.
// An error leaves the keys unchanged.
func (j *JWKS) Fetch(ctx context.Context) error {
	j.mu.Lock()
	if !j.join(ctx) {
		j.fetch(ctx)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.err
}

// fetchOnMiss is a rate-limited Fetch for an unknown kid. It reports whether the keys are now
// newer than the call. A fetch that was already in flight does not prove that.
func (j *JWKS) fetchOnMiss(ctx context.Context) (fresh bool) {
	j.mu.Lock()
	if j.join(ctx) {
		return false
	}
	now := j.o.Clock()
	if !j.lastMiss.IsZero() && now.Sub(j.lastMiss) < missFetchInterval {
		j.mu.Unlock()
		return false
	}
	j.lastMiss = now
	// Other callers wait for this fetch, so this caller's cancellation must not abort it.
	return j.fetch(context.WithoutCancel(ctx))
}

// join is called with mu held. If a fetch is in flight, join releases mu, waits for the fetch
// and reports true. Otherwise mu stays held.
func (j *JWKS) join(ctx context.Context) bool {
	flight := j.flight
	if flight == nil {
		return false
	}
	j.mu.Unlock()
	select {
	case <-flight:
	case <-ctx.Done():
	}
	return true
}

// fetch is called with mu held, and releases it. It reports success.
func (j *JWKS) fetch(ctx context.Context) bool {
	flight := make(chan struct{})
	j.flight = flight
	j.mu.Unlock()
	keys, problems, err := j.load(ctx)
	j.mu.Lock()
	defer j.mu.Unlock()
	j.flight = nil
	close(flight)
	if err != nil {
		if ctx.Err() == nil {
			j.o.Logger.Warn("fetching the JWKS failed", "host", j.host, "error", err)
		}
		j.err = fmt.Errorf("the keys of %s could not be fetched: %w", j.host, err)
		return false
	}
	j.err = nil
	j.install(keys, problems)
	return true
}

// install replaces the key set, without the keys that violate their pin. The caller holds mu.
func (j *JWKS) install(keys []Key, problems []string) {
	now := j.o.Clock()
	var accepted []Key
	for _, k := range keys {
		if p, ok := j.pins[k.id]; ok && !k.supports(p.alg) {
			problems = append(problems, fmt.Sprintf("the key %.64q was for %s and is now for %s; it is not accepted", k.id, p.alg, k.alg))
			continue
		}
		j.pins[k.id] = pin{k.alg, now}
		k.issuer, k.kinds = j.o.Issuer, j.o.Kinds
		accepted = append(accepted, k)
	}
	for len(j.pins) > maxPins { // evict the least recently seen
		oldest := ""
		for id, p := range j.pins {
			if oldest == "" || p.at.Before(j.pins[oldest].at) {
				oldest = id
			}
		}
		delete(j.pins, oldest)
	}
	if text := strings.Join(problems, "; "); text != j.problem {
		if text != "" {
			j.o.Logger.Error("not all published keys are accepted", "host", j.host, "problems", text)
		}
		j.problem = text
	}
	set, err := newKeys(accepted, maxJWKSKeys)
	if err != nil { // unreachable after the checks of parseJWKS
		set = &Keys{}
	}
	old := &Keys{}
	if previous := j.set.Swap(&fetched{set, now}); previous != nil {
		old = previous.keys
	}
	if old.same(set) {
		return
	}
	j.o.Logger.Info("the published keys have changed", "host", j.host, "before", old.String(), "now", set.String())
	if j.changed != nil {
		j.changed()
	}
}
