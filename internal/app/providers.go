package app

import (
	"crypto/tls"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

// OpenJWKS returns the key set of auth.jwks_url. Its error is a [config.Problems].
func OpenJWKS(cfg *config.Config, log *slog.Logger) (*auth.JWKS, error) {
	problem := func(key string, err error) error {
		return config.Problems{{Key: key, Source: cfg.Source(key), Text: err.Error()}}
	}
	if err := auth.CheckKinds(cfg.Auth.JWKSKinds); err != nil {
		return nil, problem("auth.jwks_kinds", err)
	}
	o := fetchOptions(cfg, log)
	o.URL, o.Issuer, o.Kinds = cfg.Auth.JWKSURL, cfg.Auth.JWKSIssuer, cfg.Auth.JWKSKinds
	if len(o.Kinds) == 0 {
		o.Kinds = slices.DeleteFunc(auth.Kinds(), func(kind string) bool { return kind == auth.KindOperator || kind == auth.KindViewer })
	}
	keys, err := auth.NewJWKS(o)
	if err != nil {
		return nil, problem("auth.jwks_url", err)
	}
	return keys, nil
}

func fetchOptions(cfg *config.Config, log *slog.Logger) auth.JWKSOptions {
	return auth.JWKSOptions{Refresh: cfg.Auth.JWKSRefresh, MaxStale: cfg.Auth.JWKSMaxStale, Logger: log}
}

// OpenProviders returns the providers of auth.providers. It contacts none of them.
func OpenProviders(cfg *config.Config, log *slog.Logger) (providers []*auth.Provider, problems config.Problems) {
	for i := range cfg.Auth.Providers {
		p, err := openProvider(&cfg.Auth.Providers[i], fetchOptions(cfg, log))
		if err == nil {
			providers = append(providers, p)
			continue
		}
		for text := range strings.SplitSeq(err.Error(), "\n") {
			problems = append(problems, config.Problem{Key: fmt.Sprintf("auth.providers[%d]", i), Source: cfg.Source("auth.providers"), Text: text})
		}
	}
	return providers, problems
}

func openProvider(p *config.Provider, keys auth.JWKSOptions) (*auth.Provider, error) {
	keys.URL, keys.Issuer, keys.TokenFile = p.JWKSURL, p.Issuer, p.TokenFile
	if p.CAFile != "" {
		roots, err := input.ReadCertPool(p.CAFile)
		if err != nil {
			return nil, fmt.Errorf("ca_file: %w", err)
		}
		keys.TLS = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}
	if p.TokenFile != "" {
		if _, err := ReadToken(p.TokenFile); err != nil {
			return nil, fmt.Errorf("token_file: %w", err)
		}
	}
	o := auth.ProviderOptions{
		Keys: keys, Audiences: p.Audiences, Scopes: p.Scopes, Kinds: p.Kinds, Claims: auth.ClaimNames(p.Claims),
		WorkspacePrefix: p.WorkspacePrefix, Workspaces: p.Workspaces, Require: p.Require,
	}
	if p.UserNamespace != nil {
		o.UserNamespace = *p.UserNamespace
	}
	for _, r := range p.Rules {
		o.Rules = append(o.Rules, auth.Rule{When: r.When, Kind: r.Kind, Impl: r.Impl, Spec: r.Spec, Workspaces: r.Workspaces, Roles: r.Roles})
	}
	return auth.NewProvider(o)
}
