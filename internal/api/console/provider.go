package console

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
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
	// maxDiscovery bounds that configuration, in bytes.
	maxDiscovery = 1 << 20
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

// discovery is the part of a provider's OpenID configuration that a sign-in needs.
type discovery struct {
	Issuer   string `json:"issuer"`
	AuthURL  string `json:"authorization_endpoint"`
	TokenURL string `json:"token_endpoint"`
	// NamesIssuer reports that each authorization response has the parameter iss (RFC 9207).
	NamesIssuer bool `json:"authorization_response_iss_parameter_supported"`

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
	if !p.secure(p.Issuer) {
		return nil, errors.New("the issuer must begin with https://")
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimSuffix(p.Issuer, "/")+"/.well-known/openid-configuration", nil)
	if err != nil {
		return nil, err
	}
	response, err := p.client().Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	d := &discovery{at: time.Now()}
	switch err := json.NewDecoder(io.LimitReader(response.Body, maxDiscovery)).Decode(d); {
	case err != nil || response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("the response with status %d is not an OpenID configuration", response.StatusCode)
	case d.Issuer != p.Issuer:
		return nil, fmt.Errorf("the provider's issuer is %.512q", d.Issuer)
	case !p.secure(d.AuthURL) || !p.secure(d.TokenURL):
		return nil, errors.New("authorization_endpoint and token_endpoint must begin with https://")
	}
	p.cached.Store(d)
	return d, nil
}

// secure reports whether a URL may carry credentials. Only a provider on loopback may use plain HTTP.
func (p *Provider) secure(endpoint string) bool {
	u, err := url.Parse(endpoint)
	return err == nil && (u.Scheme == "https" || u.Scheme == "http" && auth.IsLoopback(u.Hostname()) && strings.HasPrefix(p.Issuer, "http://"))
}

// config returns the OAuth client of the page at an origin. The provider checks its redirect URI.
func (p *Provider) config(d *discovery, origin string) *oauth2.Config {
	c := &oauth2.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, RedirectURL: origin + "/", Scopes: p.Scopes,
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
