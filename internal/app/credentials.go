package app

import (
	"context"
	"crypto/x509"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// Credentials are the sources that authenticate clients.
type Credentials struct {
	signIn   []*console.Provider
	Verifier *auth.Verifier
	files    *auth.FileKeys // nil without key files
	// Published are the key sets of the providers and of auth.jwks_url.
	Published []*auth.JWKS
	// reloads are the jobs that follow changes of files.
	reloads []maintenance.Job
	// onChange register a callback for the removal of a key.
	onChange []func(func())
	// check fails while no key is available. It may be nil.
	check ops.Check
}

// OpenCredentials opens the configured keys. t is the server's TLS, or nil.
func OpenCredentials(cfg *config.Config, log *slog.Logger, t *tlsfile.Server, files []auth.KeyFile) (*Credentials, error) {
	c := &Credentials{}
	var sources auth.Sources
	if len(files) > 0 {
		var err error
		c.files, err = auth.OpenKeys(log, files...)
		if err != nil {
			return nil, err
		}
		sources = append(sources, c.files)
		c.reloads = append(c.reloads, c.files.Job())
		c.onChange = append(c.onChange, c.files.OnChange)
	}
	providers, problems := OpenProviders(cfg, log)
	if len(problems) > 0 {
		return nil, problems
	}
	if c.signIn, problems = signInProviders(cfg); len(problems) > 0 {
		return nil, problems
	}
	for _, p := range providers {
		c.Published = append(c.Published, p.Keys())
	}
	if cfg.Auth.JWKSURL != "" {
		keys, err := OpenJWKS(cfg, log)
		if err != nil {
			return nil, err
		}
		sources, c.Published = append(sources, keys), append(c.Published, keys)
	}
	for _, keys := range c.Published {
		c.onChange = append(c.onChange, keys.OnChange)
	}
	if len(files) == 0 {
		c.check = c.anyKeys
	}
	var verify func([]*x509.Certificate) error
	if t != nil {
		verify = t.VerifyClient
		c.reloads = append(c.reloads, t.Job())
		c.onChange = append(c.onChange, t.OnChange)
	}
	certificates, err := auth.NewCertificates(verify, certificateEntries(cfg)...)
	if err != nil {
		return nil, err
	}
	leeway := cfg.Auth.Leeway
	if leeway == 0 {
		leeway = -1 // 0 would select the default
	}
	c.Verifier, err = auth.NewVerifier(auth.Options{
		Keys: sources, Providers: providers, Certificates: certificates, Anonymous: cfg.Auth.Anonymous,
		Issuer: cfg.Auth.Issuer, Audience: cfg.Auth.Audience, Leeway: leeway,
	})
	return c, err
}

// anyKeys fails while no published key set is available. One provider's outage must not make the
// gateway unavailable to the users of another.
func (c *Credentials) anyKeys(context.Context) (err error) {
	for _, keys := range c.Published {
		if err = keys.Err(); err == nil {
			break
		}
	}
	return err
}

// certificateEntries converts the configured certificates for package auth.
func certificateEntries(cfg *config.Config) []auth.CertificateEntry {
	entries := make([]auth.CertificateEntry, len(cfg.Auth.Certificates))
	for i, e := range cfg.Auth.Certificates {
		entries[i] = auth.CertificateEntry{
			Subject: e.Subject, DNS: e.DNS, URI: e.URI, Email: e.Email,
			Claims: auth.Claims{Kind: e.Kind, Workspaces: e.Workspaces, Impl: e.Impl, Spec: e.Spec, User: e.User, Roles: e.Roles},
		}
	}
	return entries
}

// openTLS opens the configured certificate, or returns nil.
func openTLS(cfg *config.Config, log *slog.Logger) (*tlsfile.Server, error) {
	if cfg.TLS.CertFile == "" {
		return nil, nil
	}
	t, err := tlsfile.Open(log, tlsfile.Files{Cert: cfg.TLS.CertFile, Key: cfg.TLS.KeyFile, ClientCA: cfg.TLS.ClientCA})
	if err != nil {
		return nil, config.Problems{{Key: "tls.cert_file", Source: cfg.Source("tls.cert_file"), Text: strings.ReplaceAll(err.Error(), "\n", "; ")}}
	}
	return t, nil
}

// WithCredentialProblems adds the problems of the configured keys, TLS files, certificates, webhooks and hooks.
func WithCredentialProblems(cfg *config.Config, err error) error {
	var problems config.Problems
	if err != nil && !errors.As(err, &problems) {
		return err
	}
	add := func(key string, err error) {
		if err == nil {
			return
		}
		for text := range strings.SplitSeq(err.Error(), "\n") {
			problems = append(problems, config.Problem{Key: key, Source: cfg.Source(key), Text: text})
		}
	}
	if len(cfg.JWT.KeyFiles) > 0 {
		_, err := auth.LoadKeys(KeyFiles(cfg)...)
		add("jwt.key_file", err)
	}
	if cfg.Auth.JWKSURL != "" {
		_, err := OpenJWKS(cfg, nil)
		found, _ := errors.AsType[config.Problems](err)
		problems = append(problems, found...)
	}
	if !slices.ContainsFunc(problems, func(p config.Problem) bool { return strings.HasPrefix(p.Key, "auth.providers[") }) {
		_, found := OpenProviders(cfg, nil)
		if len(found) == 0 {
			_, found = signInProviders(cfg)
		}
		problems = append(problems, found...)
	}
	if cfg.TLS.CertFile != "" && cfg.TLS.KeyFile != "" {
		_, err := tlsfile.Open(nil, tlsfile.Files{Cert: cfg.TLS.CertFile, Key: cfg.TLS.KeyFile, ClientCA: cfg.TLS.ClientCA})
		add("tls.cert_file", err)
	}
	_, webhookProblems := webhookEndpoints(cfg)
	_, hookProblems := openHooks(cfg)
	problems = slices.Concat(problems, webhookProblems, hookProblems)
	_, certificatesErr := auth.NewCertificates(nil, certificateEntries(cfg)...)
	add("auth.certificates", certificatesErr)
	if len(problems) == 0 {
		return nil
	}
	return problems
}

// warnOfInsecureSettings warns about insecure settings that may be unintended.
func warnOfInsecureSettings(cfg *config.Config, log *slog.Logger, grpc net.Addr, encrypted bool) {
	if tcp, ok := grpc.(*net.TCPAddr); ok && !encrypted && !tcp.IP.IsLoopback() {
		log.Warn("remote clients connect without TLS, which exposes credentials and messages on the network; set tls.cert_file and tls.key_file, or terminate TLS at a proxy",
			"grpc", grpc.String())
	}
	if cfg.Auth.Anonymous {
		log.Warn("auth.anonymous is on: local agents, tasks and users, and all clients of a local proxy, can connect without a credential")
	}
}
