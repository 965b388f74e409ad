package session

import (
	"math"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// lifetime tracks how long a session's credential is valid. A renewal replaces held as a whole, so
// readers need no lock.
type lifetime struct {
	held atomic.Pointer[heldCredential]
	// evicted is set when the session may handle no more frames and get no more deliveries.
	evicted atomic.Bool

	mu      sync.Mutex
	alarm   *time.Timer // fires for the next warning or expiry
	stopped bool        // the session has ended, so the alarm is not set again
}

// heldCredential is a session's current credential, with its deadlines.
type heldCredential struct {
	credential *auth.Credential
	expires    int64 // Unix ns, or forever
	warning    int64 // Unix ns at which the client is warned, or forever
	warned     atomic.Bool
}

const forever = math.MaxInt64

// newHeldCredential computes the deadlines of a credential that is accepted at now. The warning is
// due after three quarters of its lifetime, or of its remaining time if it has no past issue time.
func newHeldCredential(c *auth.Credential, now time.Time) *heldCredential {
	h := &heldCredential{credential: c, expires: forever, warning: forever}
	// A time after the year 2262 overflows Unix nanoseconds, and would appear to be in the past.
	if c.ExpiresAt.IsZero() || c.ExpiresAt.After(time.Unix(0, forever)) {
		return h
	}
	begin := now
	if !c.IssuedAt.IsZero() && c.IssuedAt.Before(now) {
		begin = c.IssuedAt
	}
	h.expires = c.ExpiresAt.UnixNano()
	h.warning = begin.Add(c.ExpiresAt.Sub(begin) / 4 * 3).UnixNano()
	return h
}

// expiresAtMs returns the expiry as it is sent to clients; 0 means never.
func (h *heldCredential) expiresAtMs() int64 {
	if h.expires == forever {
		return 0
	}
	return time.Unix(0, h.expires).UnixMilli()
}

// endIfExpired ends the session if its credential has expired, and reports whether the session is
// expired or evicted. It runs before each frame is handled and before each delivery is written, so
// that neither happens after the expiry.
func (s *Session) endIfExpired(now time.Time) bool {
	if s.lifetime.evicted.Load() {
		return true
	}
	if now.UnixNano() < s.lifetime.held.Load().expires {
		return false
	}
	s.lifetime.evicted.Store(true)
	s.endOnce.Do(func() {
		s.m.stats.CredentialsExpired.Add(1)
		s.setCause(cause{err: status.Error(codes.Unauthenticated, "the credential has "+wireerr.PhraseExpired), flush: true, timeout: evictTimeout})
	})
	return true
}

// evictTimeout bounds how long the stream of an expired or evicted session stays open, even if its
// client or the store hangs.
const evictTimeout = 2 * time.Second

// evict ends a session that has lost its right to be connected. From now on its frames are ignored
// and it gets no deliveries. The client receives a FORCE_DISCONNECT signal with signalCode.
// evict reports whether it was the first to end the session.
func (s *Session) evict(code codes.Code, signalCode, reason string) (first bool) {
	s.lifetime.evicted.Store(true)
	s.endOnce.Do(func() {
		first = true
		s.setCause(cause{
			err: status.Error(code, reason), flush: true, timeout: evictTimeout,
			last: signalFrame(aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT, reason, signalCode, 0),
		})
	})
	return first
}

// checkExpiry ends the session or warns its client if that is due, and sets the alarm for the next
// of the two if that is near. [Session.check] comes back for a later one.
func (s *Session) checkExpiry() { s.checkExpiryAt(s.m.o.Now()) }

func (s *Session) checkExpiryAt(now time.Time) {
	if s.endIfExpired(now) {
		return
	}
	h := s.lifetime.held.Load()
	next := h.expires
	if s.hasDeliveryOptions && !h.warned.Load() {
		if now.UnixNano() < h.warning {
			next = h.warning
		} else if h.warned.CompareAndSwap(false, true) {
			s.urgent(expiringFrame(h.expiresAtMs()))
		}
	}
	if left := time.Duration(next - now.UnixNano()); left < alarmLead {
		s.setAlarm(left)
	}
}

// alarmLead is how long before its time the alarm is set. It allows for several late checks.
const alarmLead = 10 * watchInterval

// minAlarm prevents a busy loop if the configured clock stands still.
const minAlarm = time.Millisecond

func (s *Session) setAlarm(after time.Duration) {
	l := &s.lifetime
	l.mu.Lock()
	defer l.mu.Unlock()
	switch after = max(after, minAlarm); {
	case l.stopped:
	case l.alarm == nil:
		l.alarm = time.AfterFunc(after, func() { s.guard(s.checkExpiry) })
	default:
		l.alarm.Reset(after)
	}
}

func (s *Session) stopAlarm() {
	l := &s.lifetime
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stopped = true
	if l.alarm != nil {
		l.alarm.Stop()
	}
}
