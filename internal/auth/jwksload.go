package auth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// discoveryPath follows an issuer's URL (OpenID Connect Discovery 1.0, section 4).
const discoveryPath = "/.well-known/openid-configuration"

// parseKeysURL checks a URL from which the gateway takes keys.
func parseKeysURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	switch {
	case err != nil || u.Host == "":
		return nil, errors.New("it is not a URL such as https://idp.example/keys")
	case u.User != nil:
		return nil, errors.New("it must not contain a user or password")
	case u.Scheme != "https" && !(u.Scheme == "http" && IsLoopback(u.Hostname())):
		return nil, errors.New("it must begin with https://; http:// is allowed only for loopback, because an attacker who alters the response can forge credentials")
	}
	return u, nil
}

// IsLoopback reports whether a host, without a port, is "localhost" or a loopback address.
func IsLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.Unmap().IsLoopback()
}

// load fetches and reads the key set.
func (j *JWKS) load(ctx context.Context) ([]Key, []string, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	from := j.o.URL
	if j.o.Discover {
		var err error
		if from, err = j.discover(ctx); err != nil {
			return nil, nil, fmt.Errorf("discovery: %w", err)
		}
	}
	document, err := j.get(ctx, from)
	if err != nil {
		return nil, nil, err
	}
	return parseJWKS(document)
}

// discover returns the URL of the key set from the issuer's OpenID configuration.
func (j *JWKS) discover(ctx context.Context) (string, error) {
	document, err := j.get(ctx, j.o.URL)
	if err != nil {
		return "", err
	}
	var found struct {
		Issuer string `json:"issuer"`
		Keys   string `json:"jwks_uri"`
	}
	if json.Unmarshal(document, &found) != nil || found.Keys == "" {
		return "", errors.New("the response is not an OpenID configuration")
	}
	if found.Issuer != j.o.Issuer {
		return "", fmt.Errorf("the provider's issuer is %.512q, not %q; they must match exactly", found.Issuer, j.o.Issuer)
	}
	u, err := parseKeysURL(found.Keys)
	if err != nil {
		return "", fmt.Errorf("jwks_uri: %w", err)
	}
	// A remote provider must not direct requests to this machine's plain ports.
	if own, _ := url.Parse(j.o.URL); u.Scheme != "https" && own.Scheme == "https" {
		return "", errors.New("jwks_uri must begin with https://, like the issuer")
	}
	return found.Keys, nil
}

// get returns the text at a URL.
func (j *JWKS) get(ctx context.Context, from string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return nil, errors.New("its URL is not usable")
	}
	request.Header.Set("Accept", "application/jwk-set+json, application/json")
	if j.o.TokenFile != "" {
		// Read each time, because Kubernetes rotates the file.
		token, err := input.ReadValue(j.o.TokenFile, maxKeyFile)
		if err != nil {
			return nil, err
		}
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := j.http.Do(request)
	if err != nil {
		return nil, withoutURL(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the response is %d %s", response.StatusCode, http.StatusText(response.StatusCode))
	}
	document, err := input.ReadAll(response.Body, maxJWKS)
	if err != nil {
		return nil, fmt.Errorf("reading the response: %w", withoutURL(err))
	}
	return input.Text(document), nil
}

// withoutURL removes the URL, which may hold a secret, from an error.
func withoutURL(err error) error {
	if e, ok := errors.AsType[*url.Error](err); ok {
		err = e.Err
	}
	if e, ok := errors.AsType[net.Error](err); ok && e.Timeout() || errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("no complete response within %s", fetchTimeout)
	}
	return err
}
