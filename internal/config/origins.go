package config

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/idna"
)

// Origin is a CORS origin in the form that browsers send: https://app.example.com, with a port only
// if it is not the scheme's default. A host that begins with "*." stands for its subdomains.
type Origin string

const maxOrigins = 256

// subdomains matches an origin with a valid wildcard. A top-level domain or a part of an IP address is too wide.
var subdomains = regexp.MustCompile(`(?i)^https?://\*\.(localhost|([\pL\pM\w-]+\.)+\pL[\pL\pM\w-]*)(:\d+)?/?$`)

// parseOrigins checks a list of origins.
func parseOrigins(raw any) ([]Origin, error) {
	items, err := list(raw)
	if err != nil {
		return nil, err
	}
	if len(items) > maxOrigins {
		return nil, fmt.Errorf("has %d origins; the limit is %d", len(items), maxOrigins)
	}
	var origins []Origin
	for i, item := range items {
		o, err := parseOrigin(item)
		if err != nil {
			return nil, itemError(i, len(items), err)
		}
		origins = append(origins, o)
	}
	return origins, nil
}

func parseOrigin(text string) (Origin, error) {
	const form = "expected scheme and host, such as https://app.example.com or http://localhost:5173"
	u, err := url.Parse(text)
	switch {
	case strings.Contains(text, "*") && !subdomains.MatchString(text):
		return "", errors.New("patterns must name the subdomains of one domain, as https://*.example.com does; " + form)
	case err != nil || u.User != nil: // do not quote it: it may contain a password
		return "", errors.New("is not an origin; " + form)
	case u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.Opaque != "":
		return "", fmt.Errorf("%q is not an origin; %s", printable(text), form)
	case u.Path != "" || u.RawQuery != "" || u.ForceQuery || u.Fragment != "" || strings.HasSuffix(text, "#"):
		return "", fmt.Errorf("%q has more than scheme and host; %s", printable(text), form)
	}
	host := browserHost(u.Hostname())
	// Browsers omit the default port.
	if port := strings.TrimLeft(u.Port(), "0"); u.Port() != "" && port != defaultPorts[u.Scheme] {
		host += ":" + cmp.Or(port, "0")
	}
	return Origin(u.Scheme + "://" + host), nil
}

var defaultPorts = map[string]string{"http": "80", "https": "443"}

// browserNames converts international domain names as the URL standard does.
var browserNames = idna.New(idna.MapForLookup(), idna.BidiRule(), idna.StrictDomainName(false), idna.CheckHyphens(false))

// browserHost returns a host as browsers send it: a name in lower-case ASCII, or an IPv6 address in its shortest form.
func browserHost(host string) string {
	if ip, err := netip.ParseAddr(host); err == nil && ip.Is6() {
		if !ip.Is4In6() { // Go would write its end in decimal
			host = ip.String()
		}
		return "[" + strings.ToLower(host) + "]"
	}
	domain := strings.TrimPrefix(host, "*.")
	ascii, err := browserNames.ToASCII(domain)
	if err != nil {
		return strings.ToLower(host) // no page has such a name
	}
	return strings.TrimSuffix(host, domain) + ascii
}
