package presence

import (
	"context"
	"time"
)

// The timings that all gateways of a deployment share (delivery rules L2 to L4).
const (
	// Beat is the interval between a gateway's heartbeats.
	Beat = time.Second
	// FenceAfter is how long after its last confirmed heartbeat a gateway stops using its leases.
	FenceAfter = 4 * time.Second
	// TTL is how long after a gateway's last heartbeat others may take its leases.
	TTL = 5 * time.Second
	// MaxStaleness is the maximum age of an answer that the directory calls certain.
	MaxStaleness = TTL
	// HandOverTimeout is how long a resuming session waits for its predecessor's watermark.
	HandOverTimeout = 500 * time.Millisecond
	// ResumeWindow is how long an ended session can be resumed. Its names and last watermark are
	// kept for that time.
	ResumeWindow = 2 * time.Minute
)

// The size limits of leases and notices.
const (
	MaxNames     = 1024     // names in one lease
	MaxName      = 2048     // bytes
	MaxSessionID = 128      // bytes
	MaxWatermark = 16 << 10 // bytes
	MaxNotice    = 64 << 10 // bytes of payload
	MaxKind      = 64       // bytes
)

// Lease is the exclusive right to act under some names, until it is released or lost.
type Lease struct {
	// SessionID names the holder.
	SessionID string
	// Names are the identity strings that are held together.
	Names []string
	// Epoch is the fencing token. It exceeds that of every earlier lease on any of the names, and
	// is at least the time of issue in Unix milliseconds (delivery rule L1).
	Epoch uint64
	// Hold tracks whether the lease is still valid. A lease with a nil Hold is never lost.
	Hold *Hold
}

// Lost reports whether the lease has ended: it was released, its gateway is fenced, or another
// session has taken over. A lost lease stays lost. Callers check it before each write batch,
// publish and commit (delivery rule L2), so it only reads the clock and takes no lock.
func (l Lease) Lost() bool { return l.Hold != nil && l.Hold.Lost() }

// Leases grants leases. Implementations are safe for concurrent use.
type Leases interface {
	// Acquire takes all names or none. A name that ends in "::*" is a wildcard, which conflicts
	// with every name that has its prefix. Acquire returns [ErrHeld] if any name is taken, and
	// [ErrUnavailable] if it cannot tell.
	Acquire(ctx context.Context, sessionID string, names ...string) (Lease, error)
	// Release frees the names. It ignores a lease that is no longer current. After [ErrUnavailable]
	// it retries in the background, so the caller need not.
	Release(ctx context.Context, lease Lease) error
	// Holder returns the session that holds name, as far as this gateway
	// knows.
	Holder(name string) (sessionID string, held bool)
}

// Claim is a request for a lease.
type Claim struct {
	// SessionID is the new session's id, which must never have been used.
	SessionID string
	// Names are granted all together or not at all.
	Names []string
	// Resume is the id of the session to take over, or empty. It must name the holder of the first
	// name, or a predecessor whose successors are unconfirmed (delivery rule L5).
	Resume string
}

// ClaimResult is the result of a successful [Claim].
type ClaimResult struct {
	Lease Lease
	// Resumed reports that the claim took over the session in Resume, or that this session ended
	// within [ResumeWindow].
	Resumed bool
	// Watermark is the predecessor's last watermark, or nil. Exact reports that the predecessor
	// wrote it after it had stopped; otherwise the store may have a later position (delivery rule
	// L4).
	Watermark []byte
	Exact     bool
}

// SessionInfo describes the lease of a session.
type SessionInfo struct {
	// SessionID is the current holder's id. It is a successor's if the requested session was taken
	// over and its id is still valid.
	SessionID string
	Names     []string
	Epoch     uint64
	// Ended reports that the session has ended, within [ResumeWindow].
	Ended bool
}

// Registry is [Leases] with takeover. Implementations are safe for concurrent
// use.
type Registry interface {
	Leases
	// Claim is Acquire with takeover. If Resume names the holder, Claim asks the holder's gateway
	// to stop that session (see [Handler]), and waits for up to [HandOverTimeout]. It then moves
	// the lease to the new session atomically, with a higher epoch (delivery rules L4, L5). With a
	// wrong Resume it returns [ErrHeld], like Acquire.
	Claim(ctx context.Context, claim Claim) (ClaimResult, error)
	// Activate reports that the store has the start position of the lease's session. From then on,
	// other gateways leave the launches for its names to this one. A lease that was taken over is
	// inactive until its new session activates it. Activate retries in the background after a
	// failure, and ignores a lease that is no longer current.
	Activate(ctx context.Context, lease Lease)
	// Confirm reports that the first frame of a resumed session has arrived, which invalidates its
	// predecessors' ids (delivery rule L5). It does not block, and does nothing for a session that
	// did not resume.
	Confirm(lease Lease)
	// SaveWatermark sets the watermark that the next renewal writes to the lease's record (delivery
	// rule L4). It does not block. The watermark has the caller's own format; one above
	// [MaxWatermark] bytes is [ErrInvalid]. The caller must not modify it afterwards, and must
	// never save a lower one.
	SaveWatermark(lease Lease, watermark []byte) error
	// Find returns the lease of a session that is live or ended within [ResumeWindow], and
	// otherwise [ErrNotFound]. A caller that acts for a client must check that the client may use
	// the names.
	Find(ctx context.Context, sessionID string) (SessionInfo, error)
}

// Handler receives the events for this gateway's sessions. Its methods are called concurrently.
type Handler interface {
	// Yield stops a session that is being taken over. It returns exact if the session can have no
	// further effect and watermark is its final one (delivery rule L4). ctx ends when the successor
	// stops waiting. The session's own Release, during or after the call, does not free the names
	// for a third session.
	//
	// If exact is false or ctx has ended, the lease is taken anyway, and Lost follows.
	Yield(ctx context.Context, sessionID string) (watermark []byte, exact bool)
	// Lost reports that a lease has ended, because the gateway is fenced ([ErrFenced]) or another
	// session has taken it ([ErrSuperseded]). The session must end without further effect. Lost
	// must not block, or call the registry on the same goroutine.
	Lost(lease Lease, reason error)
}

// Gateway is one gateway's presence: its leases, the directory, and notices to its peers.
type Gateway interface {
	Registry
	Directory
	Notices
	// Start joins the deployment. It must be called once, before any claim. If h is nil, sessions
	// are taken over without notice. Start returns [ErrInstanceInUse] if another gateway has this
	// instance id. An outage is not an error; see Status.
	Start(ctx context.Context, h Handler) error
	// Status returns nil if leases can be acquired, else the reason.
	Status() error
	// Fence returns the gateway's current fence, or nil if it has none.
	Fence() *Fence
	// Close releases as many leases as it can before ctx ends, and stops. It does not call
	// Handler.Lost for them.
	Close(ctx context.Context) error
}
