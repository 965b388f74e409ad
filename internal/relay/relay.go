package relay

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/presence"
)

var (
	// ErrTooLarge says that a question or an answer is above [MaxSize].
	ErrTooLarge = errors.New("relay: too large")
	// ErrGone says that the gateway that was asked lives no longer.
	ErrGone = errors.New("relay: the gateway is down")
	// ErrBusy says that too much is being asked.
	ErrBusy = errors.New("relay: too many requests in flight")
)

// MaxSize bounds questions and answers, in bytes: a little more than the largest
// frame of a client.
const MaxSize = 5 << 20

const (
	// maxOpen and maxOpenBytes bound the questions of this gateway that have no
	// answer; more are refused.
	maxOpen      = 1024
	maxOpenBytes = 64 << 20
	// maxServing bounds the questions that are answered at a time, maxHeldBytes
	// what is kept of all others' questions and answers. What is beyond is
	// dropped, and comes again.
	maxServing   = 256
	maxHeldBytes = 64 << 20
	// heldFor is how long what is kept of a question of others is good.
	heldFor = 20 * time.Second
	// firstRepeat is when a question is repeated; each pause is twice the last,
	// up to maxRepeat.
	firstRepeat = 300 * time.Millisecond
	maxRepeat   = 2 * time.Second
)

// Network is what the package needs of presence.
type Network interface {
	presence.Notices
	Self() presence.Instance
	Instances() (list []presence.Instance, certain bool)
}

// Answerer answers a question. It is called concurrently, and ctx ends when the
// gateway does.
type Answerer func(ctx context.Context, question []byte) []byte

// Relay asks and answers. All methods are safe for concurrent use. It must be
// closed.
type Relay struct {
	net    Network
	log    *slog.Logger
	answer Answerer
	now    func() time.Time
	stops  []func()
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu        sync.Mutex
	closed    bool
	last      uint64
	open      map[uint64]*question
	openBytes int
	held      map[heldKey]*held
	order     []heldKey // of held, the oldest first
	heldBytes int
	serving   int
}

// question is one of this gateway that has no answer yet.
type question struct {
	to     string
	parts  parts // of the answer
	got    bool  // the other has all of it
	failed error
	wake   chan struct{} // capacity 1
}

// New returns a relay over a network that may not have started yet. A nil log
// tells nobody.
func New(net Network, answer Answerer, log *slog.Logger) *Relay {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	r := &Relay{
		net: net, log: log, answer: answer, now: time.Now, open: map[uint64]*question{}, held: map[heldKey]*held{},
		last: uint64(time.Now().UnixNano()), // no number of an earlier process
	}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.stops = []func(){net.Listen(kindAsk, r.asked), net.Listen(kindAnswer, r.answered)}
	return r
}

// Ask asks one gateway, by the id of its instance, and waits for the answer until
// ctx ends.
func (r *Relay) Ask(ctx context.Context, to string, ask []byte) ([]byte, error) {
	if len(ask) > MaxSize {
		return nil, ErrTooLarge
	}
	if to == r.net.Self().ID {
		return r.answer(ctx, ask), nil
	}
	id, q, err := r.register(to, len(ask))
	if err != nil {
		return nil, err
	}
	defer r.unregister(id, len(ask))
	pause := time.NewTimer(0)
	defer pause.Stop()
	for wait := firstRepeat; ; {
		select {
		case <-q.wake:
			answer, again, err := r.look(q)
			if !again {
				return answer, err
			}
			continue
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-r.ctx.Done():
			return nil, presence.ErrClosed
		case <-pause.C:
		}
		if r.gone(to) {
			return nil, ErrGone
		}
		if err := r.sendQuestion(id, q, ask); err != nil {
			return nil, err
		}
		pause.Reset(wait)
		wait = min(2*wait, maxRepeat)
	}
}

// gone reports whether a gateway is known to live no longer.
func (r *Relay) gone(id string) bool {
	list, certain := r.net.Instances()
	for _, i := range list {
		if i.ID == id {
			return false
		}
	}
	return certain
}

// look returns the answer if it is there; again says that it is to be waited for.
func (r *Relay) look(q *question) (answer []byte, again bool, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if q.failed != nil {
		return nil, false, q.failed
	}
	whole, ok := q.parts.whole()
	return whole, !ok, nil
}

// sendQuestion sends a question, or, once the other has it, a reminder.
func (r *Relay) sendQuestion(id uint64, q *question, ask []byte) error {
	r.mu.Lock()
	got := q.got
	r.mu.Unlock()
	if got {
		return r.send(q.to, kindAsk, head{id: id, what: reminder}.append(nil))
	}
	return r.sendParts(q.to, kindAsk, id, ask)
}

// sendParts sends something part by part.
func (r *Relay) sendParts(to, kind string, id uint64, b []byte) error {
	n := max(1, (len(b)+maxPart-1)/maxPart)
	for i := range n {
		part := b[i*maxPart : min(len(b), (i+1)*maxPart)]
		h := head{id: id, what: content, part: uint32(i), parts: uint32(n)}
		if err := r.send(to, kind, append(h.append(make([]byte, 0, headSize+len(part))), part...)); err != nil {
			return err
		}
	}
	return nil
}

// send sends a notice. A full queue is one of the ways to lose one.
func (r *Relay) send(to, kind string, b []byte) error {
	if err := r.net.Send(to, kind, b); err != nil && !errors.Is(err, presence.ErrOverflow) {
		return fmt.Errorf("relay: %w", err)
	}
	return nil
}

func (r *Relay) register(to string, size int) (uint64, *question, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.closed:
		return 0, nil, presence.ErrClosed
	case len(r.open) >= maxOpen, r.openBytes+size > maxOpenBytes:
		return 0, nil, ErrBusy
	}
	r.last++
	q := &question{to: to, wake: make(chan struct{}, 1)}
	r.open[r.last] = q
	r.openBytes += size
	return r.last, q, nil
}

func (r *Relay) unregister(id uint64, size int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.open, id)
	r.openBytes -= size
}

// answered takes what another gateway says to a question. It returns at once.
func (r *Relay) answered(n presence.Notice) {
	h, part, ok := parseHead(n.Payload)
	if !ok {
		r.log.Warn("malformed RPC response from a gateway", "gateway", n.From)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	q := r.open[h.id]
	if q == nil || q.to != n.From {
		return // a repeat, or too late
	}
	switch h.what {
	case reminder: // it has all of it
		q.got = true
		return
	case anew:
		q.got = false
		return
	case tooLarge:
		q.failed = ErrTooLarge
	default:
		q.got = true
		if !q.parts.add(h, part) {
			return
		}
	}
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// Close ends all questions, and waits for the answers that are being made. The
// network must still be there.
func (r *Relay) Close() {
	if r == nil {
		return
	}
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	for _, stop := range r.stops {
		stop()
	}
	r.cancel()
	r.wg.Wait()
}
