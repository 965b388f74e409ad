package quota

import (
	"context"
	"strconv"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// burstShare divides the quota into the bytes that all gateways together may admit without
	// reading the store again. It bounds the excess that a burst on several gateways can cause.
	burstShare = 20
	// headroomShare divides the quota into the bytes that accepted work may use beyond it.
	headroomShare = 10
)

// purpose selects the limit of a write.
type purpose uint8

const (
	newWork purpose = iota
	// acceptedWork lets a task finish or an agent connect. It may use the headroom.
	acceptedWork
	// triggeredWork is a trigger's call. As for accepted work, the backlogs of routes and triggers do not count against it,
	// because it is what ends them.
	triggeredWork
)

// LogUsage reports the bytes that workspaces have in the log. It is safe for concurrent use.
type LogUsage interface {
	// MessageBytes returns the size of the messages that count. Only the methods with a context block.
	MessageBytes(workspace string) int64
	AllMessageBytes() map[string]int64
	// ForwardedBytes returns the part of MessageBytes for which a route or a trigger waits.
	ForwardedBytes(workspace string) int64
	// QuotaFallback returns why finished messages count too, or "".
	QuotaFallback() string
	// RecountMessages waits briefly until the figures omit the messages that have been finished lately.
	RecountMessages(ctx context.Context)
}

// Options configure a [Meter]. All but Limit are required.
type Options struct {
	// Limit is the quota of each workspace in bytes; 0 is no limit.
	Limit int64
	Store store.Usage
	// Gateways returns the number of running gateways. It does not block.
	Gateways func() int
}

// Meter admits the writes of one gateway. It is safe for concurrent use after [Meter.Start].
//
// A write usually costs no read: the meter adds it to the last count of the store. After the
// gateway's share of the burst, or before a rejection, the meter reads the workspace's count again.
type Meter struct {
	o   Options
	log LogUsage

	mu sync.RWMutex
	// accounts has the workspaces that have bytes in the store, or recent writes.
	accounts map[string]*account
	reads    uint64 // the number of the last read of the store that began
	polled   uint64 // the number of the last poll that succeeded
}

// account is this gateway's view of one workspace's usage. Meter.mu guards it.
type account struct {
	// stored is the store's count at the read with the number read; 0 means that there was none.
	stored int64
	read   uint64
	// These are running totals of this gateway's writes: those admitted, those that have returned,
	// those that had returned when the read began, and when the running poll began.
	admitted, settled, covered, polling int64

	waiters int           // writes that wait for or hold turn
	turn    chan struct{} // admits one write that needs a read
	wake    chan struct{} // signals that settled has reached admitted
}

// unseen returns the admitted bytes that stored may lack.
func (a *account) unseen() int64 { return a.admitted - a.covered }

// update takes the result of a read, unless a later read has returned.
func (a *account) update(read uint64, stored, covered int64) {
	if read > a.read {
		a.read, a.stored, a.covered = read, stored, covered
	}
}

// New returns a meter. It starts nothing.
func New(o Options) *Meter {
	return &Meter{o: o, accounts: map[string]*account{}}
}

// Limit returns the quota in bytes; 0 is no limit.
func (m *Meter) Limit() int64 { return m.o.Limit }

// BesideMessages returns the bytes of a workspace that are not messages, as last counted. It does
// not block, and may be called before [Meter.Start].
func (m *Meter) BesideMessages(workspace string) int64 {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if a := m.accounts[workspace]; a != nil {
		return a.stored + a.unseen()
	}
	return 0
}

// account returns a workspace's account. The lock is held.
func (m *Meter) account(workspace string) *account {
	a := m.accounts[workspace]
	if a == nil {
		a = &account{read: m.polled, turn: make(chan struct{}, 1), wake: make(chan struct{}, 1)}
		m.accounts[workspace] = a
	}
	return a
}

// write is a request for room.
type write struct {
	workspace string
	bytes     int64
	purpose   purpose
}

func (m *Meter) exempt(w write) bool { return m.o.Limit <= 0 || w.workspace == "" || w.bytes <= 0 }

// room returns the bytes that a write's workspace may have in the store. The lock is held.
func (m *Meter) room(w write) int64 {
	room := m.o.Limit - m.log.MessageBytes(w.workspace)
	if w.purpose != newWork {
		room += m.log.ForwardedBytes(w.workspace)
	}
	if w.purpose == acceptedWork {
		room += Headroom(m.o.Limit)
	}
	return room
}

// burst returns the bytes that this gateway may admit between two reads.
func (m *Meter) burst() int64 { return m.o.Limit / burstShare / int64(max(m.o.Gateways(), 1)) }

// admit counts a write, and returns the function that reports its end. The lock is held.
func (m *Meter) admit(a *account, bytes int64) (done func()) {
	a.admitted += bytes
	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		a.settled += bytes
		if a.settled == a.admitted && a.waiters > 0 {
			select {
			case a.wake <- struct{}{}:
			default:
			}
		}
	}
}

// try is [Meter.reserve] without a read or a wait. ok is false if the write needs one.
func (m *Meter) try(w write) (done func(), ok bool) {
	if m.exempt(w) {
		return func() {}, true
	}
	burst := m.burst()
	m.mu.Lock()
	defer m.mu.Unlock()
	a := m.account(w.workspace)
	if unseen := a.unseen() + w.bytes; a.read == 0 || a.waiters > 0 || unseen > burst || a.stored+unseen > m.room(w) {
		return nil, false
	}
	return m.admit(a, w.bytes), true
}

// estimate counts bytes if they fit by the last count, and reports whether they do.
func (m *Meter) estimate(w write) bool {
	if m.exempt(w) {
		return true
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	a := m.account(w.workspace)
	if a.stored+a.unseen()+w.bytes > m.room(w) {
		return false
	}
	a.admitted += w.bytes
	a.settled += w.bytes
	return true
}

// reserve admits a write. Unless it fails, the caller calls done once, when the store has answered.
// The error is ERR_QUOTA_EXCEEDED, that of ctx, or that of the store. Only a count that was read
// after the call began rejects a write, so freed space is available at once.
func (m *Meter) reserve(ctx context.Context, w write) (done func(), err error) {
	if done, ok := m.try(w); ok {
		return done, nil
	}
	m.mu.Lock()
	a, began := m.account(w.workspace), m.reads
	a.waiters++
	m.mu.Unlock()
	defer func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		a.waiters--
	}()
	select {
	case a.turn <- struct{}{}:
		defer func() { <-a.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	return m.decide(ctx, a, w, began)
}

// decide reads the store until a write is certain to fit or not to fit. The caller has the turn.
func (m *Meter) decide(ctx context.Context, a *account, w write, began uint64) (done func(), err error) {
	burst := m.burst()
	m.mu.Lock()
	defer m.mu.Unlock()
	for earlier := a.admitted; err == nil; {
		room, fresh, unseen := m.room(w), a.read > began, a.unseen()+w.bytes
		fits := a.read > 0 && a.stored+unseen <= room
		switch {
		case fits && (unseen <= burst || fresh && a.covered >= earlier):
			return m.admit(a, w.bytes), nil
		case fresh && a.stored+w.bytes > room:
			return nil, m.rejection(w)
		case a.settled < a.admitted && (fits || fresh):
			err = m.awaitWrites(ctx, a)
		default:
			err = m.reread(ctx, a, w.workspace)
		}
	}
	return nil, err
}

// rejection returns the error for a write that does not fit.
func (m *Meter) rejection(w write) *wireerr.Error {
	err := wireerr.New(wireerr.QuotaExceeded, "the workspace %s has no room for %d "+wireerr.PhraseStorageQuota+" of %d bytes; nothing is stored", w.workspace, w.bytes, m.o.Limit).
		With("limit", strconv.FormatInt(m.o.Limit, 10)).With("unit", "bytes")
	if w.bytes > m.o.Limit {
		return err
	}
	return WithFallback(err, m.log.QuotaFallback()).Because(&Shortage{Workspace: w.workspace, Over: func() bool { return m.fits(w) }})
}

// reservePart is [Meter.reserve] for a part of something that an SDK writes in pieces, and that has reached a total
// size. If that total exceeds the whole quota, waiting cannot cure the rejection.
func (m *Meter) reservePart(ctx context.Context, w write, total int64) (done func(), err error) {
	done, err = m.reserve(ctx, w)
	if total > m.o.Limit && ShortageOf(wireerr.From(err)) != nil {
		w.bytes = total
		return nil, m.rejection(w)
	}
	return done, err
}

// awaitWrites waits for the account's writes in flight. It releases the lock meanwhile.
func (m *Meter) awaitWrites(ctx context.Context, a *account) error {
	m.mu.Unlock()
	defer m.mu.Lock()
	select {
	case <-a.wake:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// reread updates an account from the store. It releases the lock meanwhile.
func (m *Meter) reread(ctx context.Context, a *account, workspace string) error {
	m.reads++
	read, covered := m.reads, a.settled
	m.mu.Unlock()
	usage, err := m.o.Store.UsageOf(ctx, workspace)
	m.mu.Lock()
	if err == nil {
		a.update(read, usage.Total(), covered)
	}
	return err
}
