package inspect

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/router/delivery/fairqueue"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

const (
	// maxObserved bounds an observer's queue per sender, and maxObservedBytes its whole queue. The
	// oldest message is dropped and counted.
	maxObserved      = 1024
	maxObservedBytes = 4 << 20
	// maxObservers bounds the observers of a gateway.
	maxObservers = 64

	// allAddresses is the key of the observers of every address.
	allAddresses = ""
)

// ErrObservers rejects an observer beyond the limit.
var ErrObservers = errors.New("router: observer limit reached")

// Observed is a stored message.
type Observed struct {
	// Envelope is an encoded aether.v1.MessageEnvelope. The caller owns it.
	Envelope []byte
	Position uint64
}

// Observer receives the messages that the tail reads from now on, without consuming them. It queues
// senders fairly, so that one flood does not hide the others.
type Observer struct {
	wake   chan struct{} // capacity 1
	filter *subject.Filter
	scope  Scope
	queue  *fairqueue.Queue[Observed]
}

// Scope narrows [Inspector.ObserveAll]. The zero value selects everything.
type Scope struct {
	// Workspace, if set, is the workspace of the address or of the sender.
	Workspace string
	// Progress selects only progress updates.
	Progress bool
}

func (s *Scope) includes(v *envelope.View) bool {
	if s.Progress && v.Kind != envelope.Progress {
		return false
	}
	if s.Workspace == "" || string(v.Workspace) == s.Workspace {
		return true
	}
	// A rule may allow a sender from another workspace.
	a, err := address.Parse(string(v.Topic))
	return err == nil && a.Workspace() == s.Workspace
}

func newObserver(maxPayload int) *Observer {
	o := &Observer{wake: make(chan struct{}, 1)}
	o.queue = fairqueue.New[Observed](fairqueue.Options{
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

// Observe observes the messages of an address that match a filter, until the caller calls stop.
func (x *Inspector) Observe(a address.Address, filter *subject.Filter) (o *Observer, stop func(), err error) {
	name := a.String()
	if a.Prefix() == address.PrefixMetric {
		name = address.MetricReceiver().String()
	}
	return x.observe(name, []*Partition{x.partitionOf(name)}, Scope{}, filter)
}

// ObserveAll is Observe for all addresses in a scope.
func (x *Inspector) ObserveAll(scope Scope, filter *subject.Filter) (o *Observer, stop func(), err error) {
	return x.observe(allAddresses, x.o.Partitions, scope, filter)
}

func (x *Inspector) observe(name string, parts []*Partition, scope Scope, filter *subject.Filter) (o *Observer, stop func(), err error) {
	if x.observers.Add(1) > maxObservers {
		x.observers.Add(-1)
		return nil, nil, ErrObservers
	}
	o = newObserver(x.o.MaxPayload)
	o.filter, o.scope = filter, scope
	for _, p := range parts {
		p.Lock.Lock()
		if p.observers == nil {
			p.observers = map[string][]*Observer{}
		}
		p.observers[name] = append(p.observers[name], o)
		p.Lock.Unlock()
	}
	return o, sync.OnceFunc(func() {
		for _, p := range parts {
			p.Lock.Lock()
			left := slices.DeleteFunc(p.observers[name], func(other *Observer) bool { return other == o })
			p.observers[name] = left
			if len(left) == 0 {
				delete(p.observers, name)
			}
			p.Lock.Unlock()
		}
		x.observers.Add(-1)
	}), nil
}

// Observed reports whether the partition has an observer. The caller holds its lock.
func (p *Partition) Observed() bool { return len(p.observers) > 0 }

// Offer passes a message from the tail to its observers. The caller holds the partition's lock.
func (p *Partition) Offer(v *envelope.View, position int64) {
	for _, o := range p.observers[string(v.Topic)] {
		o.offer(v, position)
	}
	for _, o := range p.observers[allAddresses] {
		o.offer(v, position)
	}
}

func (o *Observer) offer(v *envelope.View, position int64) {
	if o.scope.includes(v) && o.filter.Match(v.Subject) {
		o.put(v.Source, Observed{Envelope: bytes.Clone(v.Raw()), Position: uint64(position)})
	}
}

func (o *Observer) put(source []byte, m Observed) {
	o.queue.Push(source, fairqueue.Cost(len(m.Envelope), 0), m)
}

// Next waits for the next message. dropped counts the messages that are missing before it. Only
// one goroutine may call Next.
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
