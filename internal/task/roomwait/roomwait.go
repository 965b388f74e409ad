// Package roomwait knows which calls wait for room in a storage quota.
//
// Such a call keeps running, and its worker retries the rejected write. The wait is not stored, because the workspace
// has no room for it. The worker's gateway remembers each rejection for some seconds, and announces the waiting calls
// to the other gateways. This costs nothing while no call waits.
package roomwait

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// kindWaiting is the notice of the waits on one gateway. It may be lost.
	kindWaiting = "task.roomwait"
	// AnnounceEvery is the interval at which the owner calls [Waits.Announce].
	AnnounceEvery = time.Second
	// reasonKept outlasts a lost notice, and rejectionKept the pause between two tries of an SDK.
	reasonKept    = 3 * AnnounceEvery
	rejectionKept = 15 * time.Second
	// maxPerSession bounds the remembered rejections of a session. A further call still waits, but shows no reason.
	maxPerSession = 1024
	// perNotice keeps a notice below [presence.MaxNotice].
	perNotice = 256

	forRoom = " waits for room in the storage quota (limits.stored_bytes_per_workspace)"
)

// waiter is a call that waits. For a message from inside a step, the gateway knows only the session of the worker.
type waiter struct {
	Call    string `json:"call,omitempty"`
	Session string `json:"session,omitempty"`
}

type notice struct {
	Waiters []waiter `json:"waiters"`
}

// write identifies a rejected write within its session. One of its fields is set.
type write struct{ callID, messageID string }

type rejection struct {
	waiter   waiter
	shortage *quota.Shortage
	at       time.Time
}

// Waits is one gateway's view of all waits. It is safe for concurrent use, never blocks, and must be closed.
type Waits struct {
	notices       presence.Notices
	now           func() time.Time
	stopListening func()
	log           *slog.Logger
	warnings      loglimit.Limiter // by workspace

	mu        sync.RWMutex
	bySession map[string]map[write]rejection // on this gateway
	announced map[waiter]time.Time           // by any gateway
}

// New returns an empty view.
func New(notices presence.Notices, log *slog.Logger, now func() time.Time) *Waits {
	w := &Waits{notices: notices, log: log, now: now, bySession: map[string]map[write]rejection{}, announced: map[waiter]time.Time{}}
	w.stopListening = notices.Listen(kindWaiting, func(n presence.Notice) {
		var decoded notice
		if json.Unmarshal(n.Payload, &decoded) == nil {
			w.show(decoded.Waiters)
		}
	})
	return w
}

// Close stops receiving the waits of other gateways.
func (w *Waits) Close() { w.stopListening() }

// NoteCall records that a write of a call must wait. The session runs that call.
func (w *Waits) NoteCall(session, callID string, shortage *quota.Shortage) {
	w.note(session, write{callID: callID}, waiter{Call: callID}, shortage)
}

// NoteMessage records that a message of one of a session's calls must wait. A message does not name its call.
func (w *Waits) NoteMessage(session, messageID string, shortage *quota.Shortage) {
	w.note(session, write{messageID: messageID}, waiter{Session: session}, shortage)
}

// ClaimMessage returns the shortage for which a message still waits, or nil. It attributes that wait to a call.
func (w *Waits) ClaimMessage(session, messageID, callID string) *quota.Shortage {
	key := write{messageID: messageID}
	w.mu.RLock()
	shortage := w.bySession[session][key].shortage
	w.mu.RUnlock()
	if shortage == nil || shortage.Over() {
		return nil
	}
	w.note(session, key, waiter{Call: callID}, shortage)
	return shortage
}

// Affects reports whether a write of a session waits.
func (w *Waits) Affects(session string) bool {
	w.mu.RLock()
	defer w.mu.RUnlock()
	return len(w.bySession[session]) > 0
}

func (w *Waits) note(session string, key write, who waiter, shortage *quota.Shortage) {
	_, due := w.warnings.Allow(loglimit.Rate{Every: time.Minute}, w.now(), shortage.Workspace)
	if due {
		w.log.Warn("calls wait for room in the storage quota; raise limits.stored_bytes_per_workspace, or make room", "workspace", shortage.Workspace)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	rejections := w.bySession[session]
	if rejections == nil {
		rejections = map[write]rejection{}
		w.bySession[session] = rejections
	}
	if _, known := rejections[key]; known || len(rejections) < maxPerSession {
		rejections[key] = rejection{who, shortage, w.now()}
	}
}

// Announce makes this gateway's waits known on all gateways.
func (w *Waits) Announce(context.Context) error {
	for waiters := range slices.Chunk(w.sweep(), perNotice) {
		w.show(waiters)
		payload, err := json.Marshal(notice{waiters})
		if err != nil {
			return err
		}
		_ = w.notices.Send("", kindWaiting, payload) // the next announcement replaces a lost one
	}
	return nil
}

// sweep forgets the waits that have ended, and returns the remaining waiters of this gateway.
func (w *Waits) sweep() []waiter {
	w.mu.Lock()
	defer w.mu.Unlock()
	now, waiters := w.now(), map[waiter]bool{}
	maps.DeleteFunc(w.announced, func(_ waiter, at time.Time) bool { return now.Sub(at) >= reasonKept })
	for session, rejections := range w.bySession {
		maps.DeleteFunc(rejections, func(_ write, r rejection) bool { return now.Sub(r.at) > rejectionKept || r.shortage.Over() })
		for _, r := range rejections {
			waiters[r.waiter] = true
		}
		if len(rejections) == 0 {
			delete(w.bySession, session)
		}
	}
	return slices.Collect(maps.Keys(waiters))
}

func (w *Waits) show(waiters []waiter) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, who := range waiters {
		w.announced[who] = w.now()
	}
}

// Count returns the number of calls that wait on all gateways. A worker's messages that name no call count as one.
func (w *Waits) Count() int {
	w.mu.RLock()
	defer w.mu.RUnlock()
	return len(w.announced)
}

// Reason says that a running call waits for room. It returns "" for any other task.
func (w *Waits) Reason(t *store.Task) string {
	if !t.IsCall() || t.State != store.TaskRunning {
		return ""
	}
	w.mu.RLock()
	defer w.mu.RUnlock()
	if _, waits := w.announced[waiter{Call: t.ID}]; waits {
		return "it" + forRoom
	}
	if _, waits := w.announced[waiter{Session: t.HolderSession}]; waits {
		return "a message of its worker" + forRoom
	}
	return ""
}
