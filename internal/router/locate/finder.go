package locate

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// MaxMessageID bounds a searched id, in bytes.
const MaxMessageID = 64

// retryTimeout bounds the store lookup that only adds a reason to a known state.
const retryTimeout = time.Second

// ReasonOffline is the reason of a message that only waits for its receiver.
const ReasonOffline = "its receiver is not connected"

// ReasonDeadLettered is the reason of a message that has or had a dead letter.
const ReasonDeadLettered = "its last delivery attempt failed: it was dead-lettered; " +
	"a replay gets a new message id, which the audit log records (`gateway audit list --kind operator`)"

const reasonBehind = "its receiver is connected, but has yet to read or acknowledge earlier messages; delivery pauses at max_unacked"

const reasonExpired = "it expired before delivery or redelivery"

// Status is the status of one message.
type Status struct {
	inspect.Found
	State inspect.State
	// Deliveries counts the deliveries of a message that is still open. It is 0 otherwise.
	Deliveries uint32
	// worker has the job in flight. Only operators learn it.
	worker string
	// handlerError is the reason of its last nack. Only operators learn it.
	handlerError string
	// Reason explains the state to people.
	Reason string
	// Disposition says why the message is done without an ack, if a gateway remembers that.
	Disposition inspect.Disposition
	// Skipped reports that an operator skipped the message. Its state is then expired.
	Skipped   bool
	SkippedBy string
	SkippedAt time.Time
}

// Moves lists the operators' moves of positions.
type Moves interface {
	// Skipped reports whether an operator skipped a message.
	Skipped(ctx context.Context, address string, position uint64, sent time.Time) (by string, at time.Time, ok bool, err error)
}

// Router is the part of [inspect.Inspector] that a finder uses.
type Router interface {
	FindRecent(id string) []inspect.Found
	FindStored(ctx context.Context, id string, since time.Time) (list []inspect.Found, whole bool, err error)
	Progress(topic string, position uint64) (s inspect.State, deliveries uint32, worker string, held bool)
	Disposition(topic string, origin, seq, position uint64) (_ inspect.Disposition, reason string)
	Open(ctx context.Context, topic string) []inspect.Open
	RetriedInPlace() []string
	Retries(ctx context.Context, topic string) ([]store.Retry, error)
	FindAt(ctx context.Context, topic string, positions []uint64) ([]inspect.Found, error)
	CommittedUpTo(ctx context.Context, a address.Address) (position uint64, ok bool, err error)
	Retry(ctx context.Context, a address.Address, position uint64) (*store.Retry, error)
	Queued(ctx context.Context, topic string, position uint64) (queued bool, workers int, err error)
	Rejections(id string) []inspect.Rejection
}

// Directory finds the gateway that holds an address.
type Directory interface {
	Lookup(name string) (presence.Entry, bool)
	Self() presence.Instance
}

// Finder finds messages. It is safe for concurrent use.
type Finder struct {
	router Router
	dir    Directory
	peers  *rpc.Peers
	moves  Moves
	dead   DeadLetters
	now    func() time.Time
}

// The kinds of RPC requests.
const (
	kindProgress   = "where.progress"
	kindRejections = "where.refusals"
)

// New returns a finder and registers its RPC handlers. Without moves, a skipped message looks
// acknowledged. Without dead, so does a dead letter that the gateways have forgotten.
func New(r Router, dir Directory, p *rpc.Peers, moves Moves, dead DeadLetters, now func() time.Time) *Finder {
	if now == nil {
		now = time.Now
	}
	f := &Finder{router: r, dir: dir, peers: p, moves: moves, dead: dead, now: now}
	p.Handle(kindProgress, f.serveProgress)
	p.Handle(kindRejections, f.serveRejections)
	p.Handle(kindOpen, f.serveOpen)
	p.Handle(kindInPlace, f.serveInPlace)
	return f
}

// Recent searches this gateway's cache of the log and the dead letters for a message, and all gateways for its
// rejections. wanted, if set, selects the messages.
func (f *Finder) Recent(ctx context.Context, id string, wanted func(source, topic string) bool) []Status {
	if id == "" || len(id) > MaxMessageID {
		return nil
	}
	list := f.describe(ctx, id, f.router.FindRecent(id), wanted)
	return f.withDeadLetters(ctx, id, list, wanted)
}

// Stored is Recent that searches the log instead of the dead letters, from a time on if that is not zero.
// whole is false if the search was partial.
func (f *Finder) Stored(ctx context.Context, id string, since time.Time) (list []Status, whole bool, err error) {
	if id == "" || len(id) > MaxMessageID {
		return nil, true, nil
	}
	found := f.router.FindRecent(id)
	whole = true
	if len(found) == 0 || !since.IsZero() {
		if found, whole, err = f.router.FindStored(ctx, id, since); err != nil {
			return nil, false, err
		}
	}
	list = f.describe(ctx, id, found, nil)
	var rejections []inspect.Rejection
	if len(found) > 0 {
		rejections = f.rejections(ctx, id)
	}
	for i := range list {
		s := &list[i]
		f.addDetails(s, f.deliveryOf(ctx, s))
		for _, r := range rejections {
			if c := r.Copy; c != nil && c.Topic == s.Topic && c.Position == s.Position {
				s.addReason(fmt.Sprintf("the route %s has not forwarded it to %s (%s: %s)", c.Route, r.Topic, r.Code, r.Message))
			}
		}
	}
	return list, whole, nil
}

func (s *Status) addReason(reason string) {
	if s.Reason != "" {
		s.Reason += "; "
	}
	s.Reason += reason
}

func (f *Finder) describe(ctx context.Context, id string, found []inspect.Found, wanted func(source, topic string) bool) []Status {
	var list []Status
	for _, m := range found {
		if wanted == nil || wanted(m.Source, m.Topic) {
			list = append(list, f.status(ctx, m))
		}
	}
	if len(list) > 0 {
		return list // earlier rejections no longer matter
	}
	for _, r := range f.rejections(ctx, id) {
		// A client's search covers only the cache. After an outage of the log, that may still lack the stored retry.
		mayBeStored := r.Throttled && (r.Code == wireerr.Unavailable || r.Code == wireerr.PublishFailed)
		if wanted == nil || r.Copy == nil && !mayBeStored && wanted(r.Source, "") {
			list = append(list, Status{
				Found: inspect.Found{MessageID: id, Source: r.Source, Topic: r.Topic, TimestampMS: r.At.UnixMilli()},
				State: inspect.StateRefused, Reason: string(r.Code) + ": " + r.Message,
			})
		}
	}
	return list
}

// status returns the status of a stored message.
func (f *Finder) status(ctx context.Context, m inspect.Found) Status {
	s := Status{Found: m, State: inspect.StateStored}
	a, err := address.Parse(m.Topic)
	if err != nil {
		s.Reason = "the consumer of this address is unknown"
		return s
	}
	if m.Obsolete { // positions pass such a message without a delivery
		s.State, s.Reason = inspect.StateExpired, "its workspace was deleted, its receiver was removed from it, or its sender or receiver was erased; whether it was delivered before is not kept"
		return s
	}
	expired := m.ExpiresAtMS != 0 && f.now().UnixMilli() > m.ExpiresAtMS
	switch a.Prefix().Mode() {
	case address.Exclusive:
		f.exclusive(ctx, a, &s)
		if s.State == inspect.StateAcked {
			f.disposition(ctx, &s)
		}
		switch {
		case s.Disposition != inspect.NoDisposition:
		case s.State == inspect.StateStored && expired:
			s.State, s.Reason = inspect.StateExpired, reasonExpired
		case s.State == inspect.StateStored && m.Withheld:
			s.Reason = "its receiver's membership has expired; it waits until she signs in to the workspace again"
		case s.State == inspect.StateAcked && f.checkSkipped(ctx, &s):
		case s.State == inspect.StateAcked && expired:
			s.Reason = "acknowledged or expired; the gateway remembers expiries only briefly"
		}
	case address.Workers:
		f.workers(ctx, &s)
		if s.State == inspect.StateStored {
			f.disposition(ctx, &s)
		}
		if s.State == inspect.StateDelivered {
			f.describeRetry(ctx, a, &s)
		} else if s.Disposition == inspect.NoDisposition {
			f.describeIdleJob(ctx, a, &s, expired)
		}
	default:
		s.Reason = "the gateway does not record the receivers of a broadcast"
	}
	return s
}

// checkSkipped checks whether an operator skipped a message that is done.
func (f *Finder) checkSkipped(ctx context.Context, s *Status) bool {
	if f.moves == nil {
		return false
	}
	by, at, ok, err := f.moves.Skipped(ctx, s.Topic, s.Position, time.UnixMilli(s.TimestampMS))
	switch {
	case err != nil:
		s.Reason = "acknowledged or skipped by an operator; the record of skips is temporarily unavailable"
	case ok:
		s.State, s.Skipped, s.SkippedBy, s.SkippedAt = inspect.StateExpired, true, by, at
		s.Reason = "an operator skipped it: it was not delivered"
	}
	return ok || err != nil
}

// exclusive asks the receiver's gateway, or else the store.
func (f *Finder) exclusive(ctx context.Context, a address.Address, s *Status) {
	state, deliveries, _, held := f.router.Progress(s.Topic, s.Position)
	if !held {
		if e, known := f.dir.Lookup(s.Topic); known && e.Instance != f.dir.Self().ID {
			state, deliveries, held = f.remoteProgress(ctx, e.Instance, s)
			if !held {
				s.Reason = "its receiver's gateway did not respond; this status comes from the store"
			}
		}
	}
	if held {
		s.State, s.Deliveries = state, deliveries
		if state == inspect.StateDelivered {
			f.describeRetry(ctx, a, s)
		}
		if state == inspect.StateStored {
			s.Reason = reasonBehind
		}
		return
	}
	position, ok, err := f.router.CommittedUpTo(ctx, a)
	var row *store.Retry
	if err == nil {
		row, err = f.router.Retry(ctx, a, s.Position)
	}
	passed := ok && position >= s.Position
	switch {
	case err != nil:
		s.Reason = "it is stored; its acknowledgement status is temporarily unavailable"
	case row != nil && !passed && ok && retry.MarksDone(row, int64(position)):
		s.State = inspect.StateAcked
	case row != nil && (passed || row.Nacks > 0):
		f.setRetry(s, row)
	case passed:
		s.State = inspect.StateAcked
	case s.Reason == "":
		s.Reason = ReasonOffline
	}
}

// describeRetry sets the reason of a message whose earlier attempts have failed. If the store is
// unavailable, the status goes without it.
func (f *Finder) describeRetry(ctx context.Context, a address.Address, s *Status) {
	ctx, cancel := context.WithTimeout(ctx, retryTimeout)
	defer cancel()
	if row, _ := f.router.Retry(ctx, a, s.Position); row != nil && row.Nacks+row.Crashes > 0 {
		f.setRetry(s, row)
	}
}

// describeIdleJob explains why no worker has a job.
func (f *Finder) describeIdleJob(ctx context.Context, a address.Address, s *Status, expired bool) {
	ctx, cancel := context.WithTimeout(ctx, retryTimeout)
	defer cancel()
	queued, workers, poolErr := f.router.Queued(ctx, s.Topic, s.Position)
	row, retryErr := f.router.Retry(ctx, a, s.Position)
	switch {
	case s.NoConsumers:
		s.State, s.Reason = inspect.StateRefused, "its pool had no worker and was not durable: it was discarded"
	case cmp.Or(poolErr, retryErr) != nil:
		s.Reason = "no worker has it in flight; the state of its pool is temporarily unavailable"
	case !queued && row == nil:
		s.Reason = "it no longer waits: a worker has taken it, or it was dropped; the gateway does not record which jobs workers acknowledged"
		f.checkSkipped(ctx, s)
	case expired:
		s.State, s.Reason = inspect.StateExpired, reasonExpired
	case row != nil && row.Nacks+row.Crashes > 0:
		f.setRetry(s, row)
	default:
		s.Reason = fmt.Sprintf("it waits for a worker; the pool has %d", workers)
		if workers > 0 {
			s.Reason += "; a worker gets no job while it is full, has no handler for messages, " +
				"or runs a job of the same sender without the option unordered"
		}
	}
}

func (f *Finder) setRetry(s *Status, row *store.Retry) {
	reason := fmt.Sprintf("it is being retried (nacks: %d, crashes: %d)", row.Nacks, row.Crashes)
	if due := time.UnixMilli(row.DueMS); due.After(f.now()) {
		reason += "; the next attempt is due at " + due.UTC().Format(time.RFC3339)
	}
	s.Reason, s.handlerError = reason, row.LastError
}

// workers asks all gateways about a job.
func (f *Finder) workers(ctx context.Context, s *Status) {
	responses, _ := f.peers.CallAll(ctx, kindProgress, encodeRequest(s))
	for _, a := range responses {
		if p, ok := readProgress(a.Payload, a.Err); ok && p.State == inspect.StateDelivered {
			s.State, s.Deliveries, s.worker = p.State, p.Deliveries, p.Worker
		}
	}
}

// disposition asks all gateways why a message that looks acknowledged is done.
func (f *Finder) disposition(ctx context.Context, s *Status) {
	s.Disposition, s.handlerError = f.router.Disposition(s.Topic, s.Origin, s.Seq, s.Position)
	if s.Disposition == inspect.NoDisposition {
		responses, _ := f.peers.CallAll(ctx, kindProgress, encodeRequest(s))
		for _, a := range responses {
			var p progress
			if a.Err == nil && json.Unmarshal(a.Payload, &p) == nil && p.Disposition != inspect.NoDisposition {
				s.Disposition, s.handlerError = p.Disposition, p.DropReason
			}
		}
	}
	switch s.Disposition {
	case inspect.Expired:
		s.State, s.Reason = inspect.StateExpired, reasonExpired
	case inspect.Filtered:
		s.State, s.Reason = inspect.StateStored, "its receiver's filter excluded it: it was not delivered"
	case inspect.DeadLettered:
		s.State, s.Reason = inspect.StateRefused, ReasonDeadLettered
	case inspect.QueueFull:
		s.State, s.Reason = inspect.StateRefused, "its pool's queue was full: it was dropped"
	case inspect.Dropped: // the protocol has no state for it
		s.Reason = "its receiver nacked it without requeue: it is not redelivered"
	}
}

// progress is a gateway's response about a message.
type progress struct {
	Held        bool                `json:"held"`
	State       inspect.State       `json:"state"`
	Deliveries  uint32              `json:"deliveries"`
	Worker      string              `json:"worker,omitempty"`
	Disposition inspect.Disposition `json:"fate,omitempty"`
	DropReason  string              `json:"drop_reason,omitempty"`
}

// progressRequest identifies a message in a request for its progress.
type progressRequest struct {
	Topic    string `json:"topic"`
	Position uint64 `json:"position"`
	Origin   uint64 `json:"origin"`
	Seq      uint64 `json:"seq"`
}

func encodeRequest(s *Status) []byte {
	b, _ := json.Marshal(progressRequest{s.Topic, s.Position, s.Origin, s.Seq})
	return b
}

func readProgress(payload []byte, err error) (p progress, ok bool) {
	ok = err == nil && json.Unmarshal(payload, &p) == nil && p.Held
	return p, ok
}

func (f *Finder) remoteProgress(ctx context.Context, instance string, s *Status) (inspect.State, uint32, bool) {
	payload, err := f.peers.Call(ctx, instance, kindProgress, encodeRequest(s))
	p, ok := readProgress(payload, err)
	return p.State, p.Deliveries, ok
}

func (f *Finder) serveProgress(_ context.Context, b []byte) []byte {
	var at progressRequest
	var p progress
	if json.Unmarshal(b, &at) == nil {
		p.State, p.Deliveries, p.Worker, p.Held = f.router.Progress(at.Topic, at.Position)
		p.Disposition, p.DropReason = f.router.Disposition(at.Topic, at.Origin, at.Seq, at.Position)
	}
	answer, _ := json.Marshal(p)
	return answer
}

// rejections asks all gateways for their rejections of an id.
func (f *Finder) rejections(ctx context.Context, id string) (all []inspect.Rejection) {
	responses, _ := f.peers.CallAll(ctx, kindRejections, []byte(id))
	for _, a := range responses {
		var list []inspect.Rejection
		if a.Err == nil && json.Unmarshal(a.Payload, &list) == nil {
			all = append(all, list...)
		}
	}
	return all
}

// maxReported bounds the rejections in a response. The newest are kept.
const maxReported = 20

func (f *Finder) serveRejections(_ context.Context, b []byte) []byte {
	list := f.router.Rejections(string(b))
	answer, err := json.Marshal(list[max(0, len(list)-maxReported):])
	if err != nil {
		return nil
	}
	return answer
}
