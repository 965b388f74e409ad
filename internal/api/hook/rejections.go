package hook

import (
	"cmp"
	"errors"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxUnverified bounds a rejected body that is parsed for its id, because anyone can send one.
const maxUnverified = 64 << 10

var causes = map[int]string{
	http.StatusBadRequest: "invalid", http.StatusRequestTimeout: "invalid", http.StatusUnauthorized: "signature", http.StatusForbidden: "denied",
	http.StatusNotFound: "not_found", http.StatusRequestEntityTooLarge: "too_large", http.StatusTooManyRequests: "limit",
}

// Rejections counts and logs the requests that hooks reject. It is safe for concurrent use.
type Rejections struct {
	log *slog.Logger

	mu     sync.Mutex
	counts map[metrics.HookCause]uint64

	warnings loglimit.Limiter
}

// NewRejections begins each count at 0, so that a monitor sees the first rejection as an increase.
func NewRejections(hooks []Hook, log *slog.Logger) *Rejections {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	r := &Rejections{log: log, counts: map[metrics.HookCause]uint64{}}
	for i := range hooks {
		for _, cause := range metrics.HookCauses {
			r.counts[metrics.HookCause{Hook: hooks[i].Name, Cause: cause}] = 0
		}
	}
	return r
}

// Add records a rejection with its HTTP status. The name is empty unless the hook is configured.
func (r *Rejections) Add(name, id string, status int, err *wireerr.Error) {
	key := metrics.HookCause{Hook: name, Cause: cmp.Or(causes[status], "unavailable")}
	if errors.Is(err, errStale) {
		key.Cause = "time"
	}
	r.mu.Lock()
	r.counts[key]++
	total := r.counts[key]
	r.mu.Unlock()
	_, due := r.warnings.Allow(loglimit.ForRequests, time.Now(), key.Hook, key.Cause)
	if due {
		r.log.Warn("a hook rejected a request", "hook", name, "cause", key.Cause, "id", id, "status", status, "reason", err.Message, "total", total)
	}
}

// Counts returns the rejections since the start.
func (r *Rejections) Counts() map[metrics.HookCause]uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.counts)
}

// ClaimedID returns the message id that a rejected request would have had, or "". body is nil if it was not read.
// The request may have come to the wrong hook, so the id headers of all hooks and presets count too.
func (h *Hook) ClaimedID(header http.Header, body []byte, all []Hook) (id string) {
	if len(body) > 0 && len(body) <= maxUnverified {
		id, _ = h.format.idOf(h.format.contentOf(header, body))
	}
	for _, other := range slices.Concat([]Hook{*h}, all) {
		if id == "" && len(other.format.ID) > 0 {
			id, _ = other.format.idOf(content{header: header})
		}
	}
	return MessageID(cmp.Or(id, header.Get(githubID), header.Get(standardPrefix(header)+"id")))
}
