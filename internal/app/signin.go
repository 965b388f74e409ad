package app

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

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
		if p.ClientSecret, err = ReadToken(entry.ClientSecretFile); err != nil {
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
