package ops

import (
	"fmt"
	"net/http"
	"runtime/pprof"
	"slices"
	"strings"
)

// Live returns the liveness handler, which always responds with 200.
func Live() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		text(w, http.StatusOK, "alive\n")
	})
}

// Readyz returns the readiness handler, which responds with 200 or 503. With reasons, it adds a
// line for each check. Each parameter exclude=NAME ignores the failures of one check or dependency.
func (h *Health) Readyz(reasons bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ready, results := h.Ready(r.Context())
		if excluded := r.URL.Query()["exclude"]; !ready && len(excluded) > 0 {
			ready = !slices.ContainsFunc(results, func(x Result) bool {
				return x.Err != nil && !slices.Contains(excluded, x.Name) && !slices.Contains(excluded, x.Dependency())
			})
		}
		status, word := http.StatusOK, "ready\n"
		if !ready {
			status, word = http.StatusServiceUnavailable, "not ready\n"
		}
		if reasons {
			var b strings.Builder
			b.WriteString(word)
			for _, res := range results {
				state := "ok"
				if res.Err != nil {
					state = strings.ReplaceAll(res.Err.Error(), "\n", "; ")
				}
				fmt.Fprintf(&b, "%s: %s\n", res.Name, state)
			}
			word = b.String()
		}
		text(w, status, word)
	})
}

func text(w http.ResponseWriter, status int, body string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = w.Write([]byte(body))
}

// Public is the handler of the HTTP port: /healthz and /readyz without reasons, and other handlers
// by path prefix. With dev it also serves the reasons and the metrics, because dev has no
// operations port by default.
func Public(h *Health, metrics http.Handler, dev bool, others map[string]http.Handler) http.Handler {
	mux := http.NewServeMux()
	for path, handler := range others {
		mux.Handle(path, handler)
	}
	mux.Handle("GET /healthz", Live())
	mux.Handle("GET /readyz", h.Readyz(dev))
	if dev {
		mux.Handle("GET /metrics", metrics)
	}
	return mux
}

// Operators is the handler of the operations port: health with reasons, metrics and profiles.
func Operators(h *Health, metrics http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /healthz", Live())
	mux.Handle("GET /readyz", h.Readyz(true))
	mux.Handle("GET /metrics", metrics)
	mux.HandleFunc("GET /debug/goroutines", goroutines)
	mux.HandleFunc("GET /debug/cpu", cpuProfile)
	mux.HandleFunc("GET /debug/heap", heapProfile)
	return mux
}

// goroutines lists the goroutines, grouped by stack. It shows functions and lines, never data.
func goroutines(w http.ResponseWriter, _ *http.Request) {
	var b strings.Builder
	_ = pprof.Lookup("goroutine").WriteTo(&b, 1)
	text(w, http.StatusOK, b.String())
}
