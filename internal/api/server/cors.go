package server

import (
	"net/http"
	"net/url"
	"strings"
)

// The CORS response headers for allowed origins.
const (
	allowedHeaders = "authorization, content-type, x-grpc-web, x-user-agent, grpc-timeout"
	exposedHeaders = "grpc-status, grpc-message, grpc-status-details-bin"
	preflightAge   = "600" // seconds
)

// cors rejects requests from origins that are not allowed, and answers preflight requests. It
// reports whether the caller should serve the request. A request without an Origin header does not
// come from a page, and is served.
func (w *Web) cors(rw http.ResponseWriter, r *http.Request, methods string) bool {
	rw.Header().Add("Vary", "Origin")
	origins := r.Header.Values("Origin")
	if len(origins) > 1 || len(origins) == 1 && !w.AllowsOrigin(origins[0], r.Host) {
		http.Error(rw, "this origin may not call the gateway: it is not listed in http.cors.origins", http.StatusForbidden)
		return false
	}
	if len(origins) == 1 {
		h := rw.Header()
		h.Set("Access-Control-Allow-Origin", origins[0])
		h.Set("Access-Control-Expose-Headers", exposedHeaders)
	}
	if r.Method != http.MethodOptions {
		return true
	}
	h := rw.Header()
	h.Set("Access-Control-Allow-Methods", methods)
	h.Set("Access-Control-Allow-Headers", allowedHeaders)
	h.Set("Access-Control-Max-Age", preflightAge)
	rw.WriteHeader(http.StatusNoContent)
	return false
}

// AllowsOrigin reports whether pages of an origin may call this host.
func (w *Web) AllowsOrigin(origin, host string) bool {
	if w.origins[strings.ToLower(origin)] {
		return true
	}
	u, err := url.Parse(origin)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return false
	}
	for allowed := range w.origins {
		domain, isPattern := strings.CutPrefix(allowed, u.Scheme+"://*.")
		if isPattern && strings.HasSuffix(strings.ToLower(u.Host), "."+domain) {
			return true
		}
	}
	return strings.EqualFold(u.Host, host) || w.o.LocalOrigins && localHost(u.Host)
}
