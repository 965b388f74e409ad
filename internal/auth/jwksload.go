package auth

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"

	"github.com/aether-gateway/gateway/internal/base/input"
)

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
	from, f := j.o.URL, fetcher{client: j.http, tokenFile: j.o.TokenFile}
	if j.o.Discover {
		d, err := f.discover(ctx, j.o.Issuer)
		if err == nil {
			err = d.CheckEndpoint("jwks_uri", d.KeysURL)
		}
		if err != nil {
			return nil, nil, fmt.Errorf("discovery: %w", err)
		}
		from = d.KeysURL
	}
	document, err := f.get(ctx, from)
	if err != nil {
		return nil, nil, err
	}
	return parseJWKS(document)
}

// fetcher reads the documents of a provider. tokenFile has a bearer token for them, or is empty.
type fetcher struct {
	client    *http.Client
	tokenFile string
}

// get returns the text at a URL.
func (f fetcher) get(ctx context.Context, from string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return nil, errors.New("its URL is not usable")
	}
	request.Header.Set("Accept", "application/jwk-set+json, application/json")
	if f.tokenFile != "" {
		// Read each time, because Kubernetes rotates the file.
		token, err := input.ReadValue(f.tokenFile, maxKeyFile)
		if err != nil {
			return nil, err
		}
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := f.client.Do(request)
	if err != nil {
		return nil, withoutURL(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the response is %d %s", response.StatusCode, http.StatusText(response.StatusCode))
	}
	document, err := input.ReadAll(response.Body, maxJWKS)
	if err == nil {
		document, err = input.Text(document)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the response: %w", withoutURL(err))
	}
	return document, nil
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
