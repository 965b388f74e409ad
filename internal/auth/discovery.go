package auth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
)

// discoveryPath follows an issuer's URL (OpenID Connect Discovery 1.0, section 4).
const discoveryPath = "/.well-known/openid-configuration"

// Discovery is the part of a provider's OpenID configuration that the gateway uses. Check each URL with
// [Discovery.CheckEndpoint] before its use.
type Discovery struct {
	Issuer   string `json:"issuer"`
	KeysURL  string `json:"jwks_uri"`
	AuthURL  string `json:"authorization_endpoint"`
	TokenURL string `json:"token_endpoint"`
	// NamesIssuer reports that each authorization response has the parameter iss (RFC 9207).
	NamesIssuer bool `json:"authorization_response_iss_parameter_supported"`
}

// Discover fetches and checks the configuration of an issuer.
func Discover(ctx context.Context, client *http.Client, issuer string) (*Discovery, error) {
	return fetcher{client: client}.discover(ctx, issuer)
}

func (f fetcher) discover(ctx context.Context, issuer string) (*Discovery, error) {
	if _, err := parseKeysURL(issuer); err != nil {
		return nil, fmt.Errorf("the issuer: %w", err)
	}
	document, err := f.get(ctx, strings.TrimSuffix(issuer, "/")+discoveryPath)
	if err != nil {
		return nil, err
	}
	d := &Discovery{}
	if json.Unmarshal(document, d) != nil || d.Issuer == "" {
		return nil, errors.New("the response is not an OpenID configuration")
	}
	if d.Issuer != issuer {
		return nil, fmt.Errorf("the provider's issuer is %.512q, not %q; they must match exactly", d.Issuer, issuer)
	}
	return d, nil
}

// CheckEndpoint rejects a URL of the configuration that must not carry keys or credentials. name is its field.
func (d *Discovery) CheckEndpoint(name, endpoint string) error {
	if endpoint == "" {
		return fmt.Errorf("the response is not an OpenID configuration: it has no %s", name)
	}
	u, err := parseKeysURL(endpoint)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	// A remote provider must not direct requests to this machine's plain ports.
	if own, _ := url.Parse(d.Issuer); u.Scheme != "https" && own.Scheme == "https" {
		return fmt.Errorf("%s must begin with https://, like the issuer", name)
	}
	return nil
}
