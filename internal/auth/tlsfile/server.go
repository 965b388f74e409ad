package tlsfile

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
)

const pollInterval = time.Second

// Files name the PEM files of a server. Cert and Key are required.
type Files struct {
	Cert, Key string
	// ClientCA holds the CAs of client certificates. If it is "", the server requests none.
	ClientCA string
}

// Server holds the current server certificate and client CAs. It is safe for concurrent use.
type Server struct {
	files   Files
	log     *slog.Logger
	changed func()
	current atomic.Pointer[loaded]

	mu      sync.Mutex // serialises polls
	failure loadFailure
}

// loadFailure records that the last poll found invalid files.
type loadFailure struct {
	failed bool
	sums   [3][sha256.Size]byte
	logged bool
}

// loaded is the parsed content of the files.
type loaded struct {
	sums    [3][sha256.Size]byte
	config  map[bool]*tls.Config // by whether the server requests a client certificate
	clients *x509.CertPool       // nil without ClientCA
}

// Open reads the files. An error names the unusable file and never quotes a key. log may be nil.
func Open(log *slog.Logger, files Files) (*Server, error) {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	s := &Server{files: files, log: log}
	contents, err := s.read()
	if err != nil {
		return nil, err
	}
	l, err := s.load(contents)
	if err != nil {
		return nil, err
	}
	s.current.Store(l)
	s.warnIfExpired(l)
	return s, nil
}

// Config returns a configuration that accepts optional client certificates if ClientCA is set.
// It offers the protocols in order. Each handshake uses the latest valid files.
func (s *Server) Config(protocols ...string) *tls.Config { return s.configFor(true, protocols) }

// ConfigWithoutClients is Config for a server that never requests client certificates.
func (s *Server) ConfigWithoutClients(protocols ...string) *tls.Config {
	return s.configFor(false, protocols)
}

func (s *Server) configFor(clients bool, protocols []string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12,
		NextProtos: protocols,
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
			c := s.current.Load().config[clients].Clone()
			c.NextProtos = protocols
			return c, nil
		},
		// Some servers check this field to see whether a certificate is configured.
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
			return &s.current.Load().config[clients].Certificates[0], nil
		},
	}
}

// VerifyClient checks a client's chain, leaf first, against the current CAs. They may have
// changed since the handshake.
func (s *Server) VerifyClient(chain []*x509.Certificate) error {
	roots := s.current.Load().clients
	if roots == nil || len(chain) == 0 {
		return errors.New("no client certificates are accepted")
	}
	intermediates := x509.NewCertPool()
	for _, c := range chain[1:] {
		intermediates.AddCert(c)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	return err
}

// OnChange sets a callback that runs in the polling goroutine after a reload. Call it before
// [Server.Job] starts.
func (s *Server) OnChange(changed func()) { s.changed = changed }

// Job returns the job that follows changes of the files.
func (s *Server) Job() maintenance.Job {
	return maintenance.Job{Name: "reload TLS files", Every: pollInterval, Run: maintenance.Func(s.Look)}
}

// Look polls the files once and reloads them if they have changed. Invalid or mismatched files
// leave the configuration unchanged. They may be half written, so Look logs the error only
// when a second poll finds the same content.
func (s *Server) Look() {
	s.mu.Lock()
	defer s.mu.Unlock()
	contents, err := s.read()
	sums := sumsOf(contents)
	if err == nil && sums == s.current.Load().sums {
		s.failure = loadFailure{}
		return
	}
	var l *loaded
	if err == nil {
		l, err = s.load(contents)
	}
	if err != nil {
		again := s.failure.failed && s.failure.sums == sums
		if again && !s.failure.logged {
			s.log.Error("invalid TLS files; keeping the previous ones", "error", err)
		}
		s.failure = loadFailure{failed: true, sums: sums, logged: again}
		return
	}
	s.failure = loadFailure{}
	s.current.Store(l)
	s.log.Info("reloaded the TLS files", "certificate", s.files.Cert, "expires", expiry(l))
	s.warnIfExpired(l)
	if s.changed != nil {
		s.changed()
	}
}

// read returns the certificate, key and CA files. An unreadable file has empty content.
func (s *Server) read() (contents [3][]byte, err error) {
	var errs []error
	for i, path := range []string{s.files.Cert, s.files.Key, s.files.ClientCA} {
		if path == "" {
			continue
		}
		b, err := input.ReadPEM(path)
		if path == s.files.Key {
			err = input.SecretError(err)
		}
		if err != nil {
			errs = append(errs, err)
		}
		contents[i] = b
	}
	return contents, errors.Join(errs...)
}

func sumsOf(contents [3][]byte) (sums [3][sha256.Size]byte) {
	for i, b := range contents {
		sums[i] = sha256.Sum256(b)
	}
	return sums
}

func (s *Server) load(contents [3][]byte) (*loaded, error) {
	pair, err := tls.X509KeyPair(contents[0], contents[1])
	if err != nil {
		return nil, fmt.Errorf("%s and %s: %w", s.files.Cert, s.files.Key, err)
	}
	l := &loaded{sums: sumsOf(contents), config: map[bool]*tls.Config{}}
	if s.files.ClientCA != "" {
		l.clients, err = authorities(contents[2])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", s.files.ClientCA, err)
		}
	}
	for _, clients := range []bool{false, true} {
		c := &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{pair}}
		if clients && l.clients != nil {
			c.ClientAuth, c.ClientCAs = tls.VerifyClientCertIfGiven, l.clients
			// A resumed session would skip verification against the current CAs.
			c.SessionTicketsDisabled = true
		}
		l.config[clients] = c
	}
	return l, nil
}

// authorities parses a file of CA certificates. An invalid certificate is an error, because
// skipping it would silently lock out its clients.
func authorities(content []byte) (*x509.CertPool, error) {
	pool, n := x509.NewCertPool(), 0
	rest := content
	for {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			break
		}
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("it contains a PEM block %.32q; only CA certificates are allowed", block.Type)
		}
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("its certificate %d: %w", n+1, err)
		}
		pool.AddCert(c)
		n++
	}
	switch {
	case bytes.Contains(rest, []byte("-----BEGIN")):
		return nil, fmt.Errorf("its PEM is damaged after %d certificates", n)
	case n == 0:
		return nil, errors.New("it contains no PEM certificate")
	}
	return pool, nil
}

func expiry(l *loaded) string {
	return l.config[false].Certificates[0].Leaf.NotAfter.UTC().Format(time.RFC3339)
}

func (s *Server) warnIfExpired(l *loaded) {
	if leaf := l.config[false].Certificates[0].Leaf; time.Now().After(leaf.NotAfter) {
		s.log.Warn("the TLS certificate has expired; clients will reject it", "certificate", s.files.Cert, "expired", expiry(l))
	}
}
