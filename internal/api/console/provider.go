package console

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// providerTimeout bounds each request to a provider.
	providerTimeout = 10 * time.Second
	// discoveryLife is how long a provider's configuration is cached.
	discoveryLife = 5 * time.Minute
)

// Provider is an OpenID Connect provider at which the console is a registered client. It is safe
// for concurrent use, and must not be copied.
type Provider struct {
	// Name labels the sign-in button.
	Name, Issuer string
	// ClientSecret is empty for a public client.
	ClientID, ClientSecret string
	// Audiences and Scopes are those that the gateway requires of a token.
	Audiences, Scopes []string
	TLS               *tls.Config // may be nil

	parameters map[string]string // see SetParameters
	cached     atomic.Pointer[discovery]
}

// discovery is a provider's OpenID configuration, with the time at which it was read.
type discovery struct {
	*auth.Discovery
	at time.Time
}

func (p *Provider) client() *http.Client {
	return &http.Client{
		Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: p.TLS, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Timeout:       providerTimeout,
	}
}

func (p *Provider) discover(ctx context.Context) (*discovery, error) {
	if d := p.cached.Load(); d != nil && time.Since(d.at) < discoveryLife {
		return d, nil
	}
	found, err := auth.Discover(ctx, p.client(), p.Issuer)
	if err == nil {
		err = cmp.Or(found.CheckEndpoint("authorization_endpoint", found.AuthURL), found.CheckEndpoint("token_endpoint", found.TokenURL))
	}
	if err != nil {
		return nil, err
	}
	d := &discovery{found, time.Now()}
	p.cached.Store(d)
	return d, nil
}

// config returns the OAuth client of the page at an origin. The provider checks its redirect URI.
func (p *Provider) config(d *discovery, pageURL string) *oauth2.Config {
	c := &oauth2.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, RedirectURL: pageURL, Scopes: p.Scopes,
		Endpoint: oauth2.Endpoint{AuthURL: d.AuthURL, TokenURL: d.TokenURL},
	}
	if !slices.Contains(c.Scopes, "openid") {
		c.Scopes = append([]string{"openid"}, c.Scopes...)
	}
	if p.ClientSecret == "" {
		c.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return c
}

// refresh redeems a refresh token. [oauth2.Config.TokenSource] cannot name the resource or the scopes.
func (p *Provider) refresh(ctx context.Context, client *oauth2.Config, token string) (*oauth2.Token, error) {
	params := url.Values{"grant_type": {"refresh_token"}, "refresh_token": {token}}
	if r := p.resource(); r != "" {
		params.Set("resource", r)
	}
	request := clientcredentials.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, TokenURL: client.Endpoint.TokenURL, AuthStyle: client.Endpoint.AuthStyle,
		Scopes: client.Scopes, EndpointParams: params,
	}
	tokens, err := request.Token(ctx)
	// Some providers need the scopes. One that has granted only a part of them rejects the whole list.
	if rejected, ok := errors.AsType[*oauth2.RetrieveError](err); ok && rejected.Response.StatusCode < http.StatusInternalServerError && rejected.ErrorCode != "invalid_grant" {
		request.Scopes = nil
		return request.Token(ctx)
	}
	return tokens, err
}
