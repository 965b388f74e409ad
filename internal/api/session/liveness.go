package session

import (
	"crypto/rand"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
)

const (
	// heartbeatsPerGrace lets a worker leave a frozen gateway in time. The SDKs leave after three to
	// four silent intervals, and then need some time to reach another gateway.
	heartbeatsPerGrace = 6
	// minWorkerHeartbeat keeps a very short grace window from turning each delay into a reconnect.
	minWorkerHeartbeat = 2 * time.Second
	// silentIntervals is how many of its heartbeats a worker may miss.
	silentIntervals = 4
)

// liveness records the signs of life of a worker that has promised them. Its times are the
// manager's uptime, so a gateway that thaws does not blame its clients for its own freeze.
type liveness struct {
	secret   string // of the pulse ticket; empty if the client has promised nothing
	enforced bool   // silence ends the session
	logged   bool   // the log has the present silence; only the manager's clock uses it

	lastFrame atomic.Int64
	lastPulse atomic.Int64
}

// negotiateLiveness sets the heartbeat interval of a new session, and accepts a worker's promise.
// Users keep the configured interval and may be silent, because browsers suspend hidden tabs.
func (s *Session) negotiateLiveness(offer aetherv1.Liveness) {
	o := &s.m.o
	s.heartbeat = o.HeartbeatInterval
	if s.kind == acl.User || !s.negotiated(extensionTasks) {
		return
	}
	s.heartbeat = min(s.heartbeat, max(o.TaskGrace/heartbeatsPerGrace, minWorkerHeartbeat))
	s.liveness.enforced = offer == aetherv1.Liveness_LIVENESS_ENFORCED
	if s.liveness.enforced || offer == aetherv1.Liveness_LIVENESS_MONITORED {
		s.liveness.secret = rand.Text()
		s.noteFrame()
	}
}

// noteFrame records that the client has sent a frame.
func (s *Session) noteFrame() {
	now := s.m.uptime.Load()
	if s.liveness.lastFrame.Load() != now { // a load is cheaper, and the uptime rarely changes
		s.liveness.lastFrame.Store(now)
	}
}

// silenceLimit is how long a worker may be silent. It is no less than the time in which the
// transport finds a frozen client that has no proxy.
func (s *Session) silenceLimit() time.Duration {
	return max(s.m.o.Keepalive, silentIntervals*max(s.heartbeat, watchInterval))
}

func (s *Session) silentSince(uptime int64) bool {
	return s.m.uptime.Load()-uptime > s.silenceLimit().Milliseconds()
}

// unresponsive reports whether the worker has stopped sending the frames that it promised.
func (s *Session) unresponsive() bool {
	return s.liveness.secret != "" && s.silentSince(s.liveness.lastFrame.Load())
}

// logUnresponsive names a worker once in each silence, because the metrics only count it.
func (s *Session) logUnresponsive() {
	unresponsive := s.unresponsive()
	if unresponsive && !s.liveness.logged {
		s.m.o.Logger.Warn("a worker is unresponsive", "identity", s.identity, "peer", s.st.Peer(), "calls", s.worker.Calls())
	}
	s.liveness.logged = unresponsive
}

// Unresponsive counts the workers whose event loop does not run, and the calls that they hold.
func (m *Manager) Unresponsive() (workers, calls int) {
	for _, s := range m.all() {
		if s.unresponsive() {
			workers++
			calls += s.worker.Calls()
		}
	}
	return workers, calls
}

// frozen reports whether the worker's whole process has stopped, and not only its event loop.
func (s *Session) frozen() bool {
	return s.liveness.enforced && s.unresponsive() && s.silentSince(s.liveness.lastPulse.Load())
}

// endFrozen ends the session as a lost connection does, so its tasks get the grace window.
func (s *Session) endFrozen() {
	s.endOnce.Do(func() {
		s.m.stats.Frozen.Add(1)
		err := status.Errorf(codes.Unavailable, "the client has shown no sign of life for %s", s.silenceLimit())
		s.setCause(cause{err: err, lost: true})
	})
}
