package cli

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// mountChat adds the routes of the console's sign-in and of its list of agents.
func (g *running) mountChat(services map[string]http.Handler) {
	g.signIn = console.NewSignIn(g.log)
	services[console.SignInPath] = g.signIn
	// The frontend admits no request before the core exists.
	services[console.AgentsPath] = console.Agents(g.frontend, func(ctx context.Context, workspace string) ([]address.Address, error) {
		return g.core.Load().Targets(ctx, workspace)
	})
}

// signInProviders returns the providers at which the console is a client. It contacts none of them.
func signInProviders(cfg *config.Config) (providers []*console.Provider, problems config.Problems) {
	for i := range cfg.Auth.Providers {
		entry := &cfg.Auth.Providers[i]
		if entry.ClientID == "" && entry.ClientSecretFile == "" {
			continue
		}
		if p, err := signInProvider(entry); err != nil {
			problems = append(problems, config.Problem{Key: fmt.Sprintf("auth.providers[%d]", i), Source: cfg.Source("auth.providers"), Text: err.Error()})
		} else {
			providers = append(providers, p)
		}
	}
	return providers, problems
}

func signInProvider(entry *config.Provider) (*console.Provider, error) {
	issuer, err := url.Parse(entry.Issuer)
	switch {
	case entry.ClientID == "":
		return nil, errors.New("client_secret_file: needs client_id")
	case err != nil || issuer.Host == "":
		return nil, errors.New("client_id: needs an issuer that is a URL")
	}
	p := &console.Provider{
		Name: cmp.Or(entry.Name, issuer.Hostname()), Issuer: entry.Issuer, ClientID: entry.ClientID, Audiences: entry.Audiences, Scopes: entry.Scopes,
	}
	if err := p.SetParameters(entry.SignInParameters); err != nil {
		return nil, fmt.Errorf("sign_in_parameters: %w", err)
	}
	if entry.ClientSecretFile != "" {
		if p.ClientSecret, err = readToken(entry.ClientSecretFile); err != nil {
			return nil, fmt.Errorf("client_secret_file: %w", err)
		}
	}
	if entry.CAFile != "" {
		p.TLS = &tls.Config{MinVersion: tls.VersionTLS12}
		if p.TLS.RootCAs, err = input.ReadCertPool(entry.CAFile); err != nil {
			return nil, fmt.Errorf("ca_file: %w", err)
		}
	}
	return p, nil
}
