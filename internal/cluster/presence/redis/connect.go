package redis

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/url"
	"sync/atomic"
	"time"

	goredis "github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
)

const (
	sentinelPort = "26379"
	// lookupTimeout bounds a connection through Sentinels. The library leaves a silent Sentinel only
	// if several calls can time out within it.
	lookupTimeout = 5 * callTimeout
)

// CheckURL returns the error with which New would reject a URL. The error does not quote the URL.
func CheckURL(url string) error {
	_, err := parseURL(url)
	return err
}

func parseURL(url string) (*goredis.Options, error) {
	options, err := goredis.ParseURL(url)
	if err != nil {
		// The library's error quotes the URL, which may contain a password.
		return nil, errors.New("presence: the Redis URL is not valid: it should be redis://[user:password@]host:port[/db]")
	}
	return options, nil
}

// server holds the settings for reaching Redis: at one address, or through Sentinels.
type server struct {
	options   *goredis.Options
	timeout   time.Duration               // of one call
	tune      func(*goredis.Options)      // may be nil
	master    string                      // the master's name at the Sentinels
	sentinels []*goredis.Options          // empty without Sentinel
	local     atomic.Pointer[net.TCPAddr] // the local address of the last connection
}

func newServer(o Options) (*server, error) {
	timeout := cmp.Or(o.CallTimeout, callTimeout)
	options, err := clientOptions(o.URL, o.TLS, timeout)
	if err != nil {
		return nil, err
	}
	s := &server{options: options, timeout: timeout, tune: o.Tune}
	s.master, _, _ = net.SplitHostPort(options.Addr)
	for _, text := range o.SentinelURLs {
		sentinel, err := clientOptions(text, o.TLS, timeout)
		if err != nil {
			return nil, err
		}
		if u, err := url.Parse(text); err == nil && u.Port() == "" {
			sentinel.Addr = net.JoinHostPort(u.Hostname(), sentinelPort)
		}
		sentinel.DB = 0
		s.sentinels = append(s.sentinels, sentinel)
	}
	return s, nil
}

func clientOptions(url string, certificates *tls.Config, timeout time.Duration) (*goredis.Options, error) {
	o, err := parseURL(url)
	if err != nil {
		return nil, err
	}
	if o.TLSConfig != nil && certificates != nil {
		o.TLSConfig.RootCAs, o.TLSConfig.GetClientCertificate = certificates.RootCAs, certificates.GetClientCertificate
	}
	o.MinIdleConns = 0
	// An interrupted script may have run, so the library must not retry it.
	o.MaxRetries = -1
	o.DialerRetries = 1
	o.DialTimeout, o.ReadTimeout, o.WriteTimeout, o.PoolTimeout = timeout, timeout, timeout, timeout
	o.ContextTimeoutEnabled = true
	o.DisableIdentity = true
	o.Protocol = 2
	o.MaintNotificationsConfig = &maintnotifications.Config{Mode: maintnotifications.ModeDisabled}
	return o, nil
}

// client returns a client that keeps size connections, and opens at most limit. Through Sentinels,
// it follows the master. A new master is a new incarnation, like a restarted server (delivery rule L1).
func (s *server) client(size, limit int) *goredis.Client {
	o := *s.options
	if len(s.sentinels) == 0 {
		o.PoolSize, o.MaxActiveConns = size, limit
		if s.tune != nil {
			s.tune(&o)
		}
		return s.observed(goredis.NewClient(&o))
	}
	f := &goredis.FailoverOptions{
		MasterName: s.master, SentinelUsername: s.sentinels[0].Username, SentinelPassword: s.sentinels[0].Password,
		Username: o.Username, Password: o.Password, DB: o.DB, Dialer: s.dial, PoolSize: size, MaxActiveConns: limit,
		MaxRetries: o.MaxRetries, DialerRetries: o.DialerRetries, Protocol: o.Protocol, DisableIdentity: true, ContextTimeoutEnabled: true,
		DialTimeout: lookupTimeout, ReadTimeout: o.ReadTimeout, WriteTimeout: o.WriteTimeout, PoolTimeout: o.PoolTimeout,
	}
	for _, sentinel := range s.sentinels {
		f.SentinelAddrs = append(f.SentinelAddrs, sentinel.Addr)
	}
	return s.observed(goredis.NewFailoverClient(f))
}

func (s *server) observed(c *goredis.Client) *goredis.Client {
	c.AddHook(localAddress{s})
	return c
}

// localAddress is a hook that records the local address of each connection.
type localAddress struct{ *server }

// DialHook implements [goredis.Hook].
func (h localAddress) DialHook(next goredis.DialHook) goredis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := next(ctx, network, addr)
		if err == nil {
			local, _ := conn.LocalAddr().(*net.TCPAddr)
			h.local.Store(local)
		}
		return conn, err
	}
}

// ProcessHook implements [goredis.Hook].
func (localAddress) ProcessHook(next goredis.ProcessHook) goredis.ProcessHook { return next }

// ProcessPipelineHook implements [goredis.Hook].
func (localAddress) ProcessPipelineHook(next goredis.ProcessPipelineHook) goredis.ProcessPipelineHook {
	return next
}

// LocalIP returns the address from which this gateway reaches Redis, or nil. Other gateways share
// that network.
func (p *Presence) LocalIP() net.IP {
	if local := p.server.local.Load(); local != nil {
		return local.IP
	}
	return nil
}

// dial connects to a Sentinel or to the master. It verifies each certificate for the dialled host.
func (s *server) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	plain := &net.Dialer{Timeout: s.timeout}
	if s.options.TLSConfig == nil {
		return plain.DialContext(ctx, network, addr)
	}
	config := s.options.TLSConfig.Clone()
	config.ServerName = ""
	return (&tls.Dialer{NetDialer: plain, Config: config}).DialContext(ctx, network, addr)
}
