package httpapi

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// checkSite rejects a foreign host or origin, and answers a browser's preflight request.
func (f *Frontend) checkSite(w http.ResponseWriter, r *http.Request) (preflight bool, err error) {
	if host := hostOf(r); !f.serves(host) {
		return false, wireerr.New(wireerr.PermissionDenied, "the host %.64q is neither that of http.public_url nor in http.other_hosts", host)
	}
	h := w.Header()
	h.Add("Vary", "Origin")
	if origins := r.Header.Values("Origin"); len(origins) > 0 {
		if len(origins) > 1 || f.o.AllowsOrigin == nil || !f.o.AllowsOrigin(origins[0], r.Host) {
			return false, wireerr.New(wireerr.PermissionDenied, "this origin may not call the gateway: it is not listed in http.cors.origins")
		}
		h.Set("Access-Control-Allow-Origin", origins[0])
		h.Set("Access-Control-Expose-Headers", "*")
	}
	if r.Method != http.MethodOptions {
		return false, nil
	}
	h.Set("Access-Control-Allow-Methods", "GET, POST, DELETE, PUT, PATCH")
	h.Set("Access-Control-Allow-Headers", "authorization, *") // the wildcard does not cover authorization
	h.Set("Access-Control-Max-Age", "600")
	w.WriteHeader(http.StatusNoContent)
	return true, nil
}

// serves reports whether a host is the gateway's. A page that rebinds its own name to this address sends that name.
func (f *Frontend) serves(host string) bool {
	_, notIP := netip.ParseAddr(host)
	return notIP == nil || auth.IsLoopback(host) || strings.EqualFold(host, f.host) || slices.Contains(f.o.OtherHosts, host)
}

// BaseURL returns the URL at which a request's client reaches the port, without a final slash.
func (f *Frontend) BaseURL(r *http.Request) string {
	host := hostOf(r)
	other := slices.Contains(f.o.OtherHosts, host) && !strings.EqualFold(host, f.host)
	if own := other || f.o.PublicURLIsDefault && f.serves(host); !own {
		return f.o.PublicURL
	}
	if r.TLS != nil {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}

func hostOf(r *http.Request) string { return strings.ToLower((&url.URL{Host: r.Host}).Hostname()) }

// transportOf describes a request's connection. A request that passed a proxy is not local.
func transportOf(r *http.Request) auth.Transport {
	t := auth.Transport{Forwarded: !auth.IsLoopback(hostOf(r))}
	if peer, err := netip.ParseAddrPort(r.RemoteAddr); err == nil {
		t.Peer = peer.Addr().Unmap()
	}
	for _, name := range []string{"X-Forwarded-For", "Forwarded", "X-Real-Ip"} {
		t.Forwarded = t.Forwarded || r.Header.Get(name) != ""
	}
	return t
}
