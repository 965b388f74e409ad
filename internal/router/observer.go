package router

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/delivery/route"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/subject"
)

const (
	// maxObserved is how many messages of one source wait for an observer, and
	// maxObservedBytes what may wait in all: past them the oldest is dropped, and
	// counted. The largest message has room.
	maxObserved      = 1024
	maxObservedBytes = 4 << 20
	// maxObservers bounds the observers of a gateway; more are refused.
	maxObservers = 64
)

// ErrObservers is the refusal of one observer too many.
var ErrObservers = errors.New("router: observer limit reached")

// Observed is a stored message, as an observer sees it.
type Observed struct {
	// Envelope is an encoded aether.v1.MessageEnvelope, the caller's own.
	Envelope []byte
	Position uint64
}

// Observer sees everything that is stored for an address, or in a scope, and fits its
// filter from its beginning on, and takes nothing: no position moves, nobody gets less. Sources
// take turns, so that one which floods does not hide the others.
type Observer struct {
	wake   chan struct{} // capacity 1
	filter *subject.Filter
	scope  Scope
	queue  *route.Route[Observed]
}

// Scope is what of all addresses an observer sees. The zero value is everything.
type Scope struct {
	// Workspace, if set, is the one to which the message was sent, or in which its
	// sender was.
	Workspace string
	// Progress takes only reports on work.
	Progress bool
}

func (s *Scope) takes(v *envelope.View) bool {
	if s.Progress && v.Kind != envelope.Progress {
		return false
	}
	if s.Workspace == "" || string(v.Workspace) == s.Workspace {
		return true
	}
	// Rules may let a sender of another one send here.
	a, err := address.Parse(string(v.Topic))
	return err == nil && a.Workspace() == s.Workspace
}

func newObserver(maxPayload int) *Observer {
	o := &Observer{wake: make(chan struct{}, 1)}
	o.queue = route.New[Observed](route.Options{
		Budget: max(maxObservedBytes, 2*maxPayload), PerPrincipal: maxObserved,
		Wake: func() {
			select {
			case o.wake <- struct{}{}:
			default:
			}
		},
	}, nil)
	return o
}

// Observe begins to observe what a filter takes of an address; stop ends it.
// [ErrObservers] refuses it.
func (r *Router) Observe(a address.Address, filter *subject.Filter) (o *Observer, stop func(), err error) {
	name := a.String()
	if a.Prefix() == address.PrefixMetric {
		name = address.MetricReceiver().String()
	}
	return r.observe(name, []*partition{r.parts[r.placement.Of(name)]}, Scope{}, filter)
}

// ObserveAll begins to observe what a filter takes of all addresses in a scope; stop
// ends it. [ErrObservers] refuses it.
func (r *Router) ObserveAll(scope Scope, filter *subject.Filter) (o *Observer, stop func(), err error) {
	return r.observe(everyAddress, r.parts, scope, filter)
}

// everyAddress stands for all addresses among those that are observed; it is none.
const everyAddress = ""

// observe puts a new observer of an address, or of everyAddress, into partitions.
func (r *Router) observe(name string, parts []*partition, scope Scope, filter *subject.Filter) (o *Observer, stop func(), err error) {
	r.mu.Lock()
	if r.observers >= maxObservers {
		r.mu.Unlock()
		return nil, nil, ErrObservers
	}
	r.observers++
	r.mu.Unlock()
	o = newObserver(r.maxPayload)
	o.filter, o.scope = filter, scope
	for _, p := range parts {
		p.mu.Lock()
		if p.observers == nil {
			p.observers = map[string][]*Observer{}
		}
		p.observers[name] = append(p.observers[name], o)
		p.mu.Unlock()
	}
	return o, sync.OnceFunc(func() {
		for _, p := range parts {
			p.mu.Lock()
			left := slices.DeleteFunc(p.observers[name], func(other *Observer) bool { return other == o })
			if p.observers[name] = left; len(left) == 0 {
				delete(p.observers, name)
			}
			p.mu.Unlock()
		}
		r.mu.Lock()
		r.observers--
		r.mu.Unlock()
	}), nil
}

// observe shows an envelope to its observers. The partition's lock is held.
func (p *partition) observe(v *envelope.View, position int64) {
	for _, o := range p.observers[string(v.Topic)] {
		o.show(v, position)
	}
	for _, o := range p.observers[everyAddress] {
		o.show(v, position)
	}
}

func (o *Observer) show(v *envelope.View, position int64) {
	if o.scope.takes(v) && o.filter.Match(v.Subject) {
		o.put(v.Source, Observed{Envelope: bytes.Clone(v.Raw()), Position: uint64(position)})
	}
}

func (o *Observer) put(source []byte, m Observed) {
	o.queue.Push(source, route.Cost(len(m.Envelope), 0), m)
}

// Next waits for the next message. dropped is how many are missing before it.
// It is called by one goroutine.
func (o *Observer) Next(ctx context.Context) (m Observed, dropped uint64, err error) {
	for {
		dropped += o.queue.Gap().Count
		if m, ok := o.queue.Pop(); ok {
			return m, dropped, nil
		}
		select {
		case <-o.wake:
		case <-ctx.Done():
			return Observed{}, 0, ctx.Err()
		}
	}
}
