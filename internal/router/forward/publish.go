package forward

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"log/slog"
	"maps"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The metadata of a forwarded message: its first sender, its number of hops and its last route.
// Clients cannot set these keys.
const (
	metaSource = "aether-source"
	metaHops   = "aether-hops"
	metaRoute  = "aether-route"
)

// backoff follows a temporary failure.
var backoff = delay.Exponential{First: 50 * time.Millisecond, Max: 5 * time.Second}

// batch collects the results of the messages in flight.
type batch struct {
	firstID uint64
	settled chan struct{} // closed when every message has a result

	mu      sync.Mutex // a leaf
	pending int
	known   []bool
	errs    []*wireerr.Error
}

// settle records the first result of a message. It ignores the ids of other batches.
func (b *batch) settle(id uint64, err *wireerr.Error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := id - b.firstID
	if i >= uint64(len(b.known)) || b.known[i] {
		return
	}
	b.known[i], b.errs[i] = true, err
	b.pending--
	if b.pending == 0 {
		close(b.settled)
	}
}

// forward publishes messages, and retries in order those that meet an outage or a full workspace. It
// reports false if ctx ends or the lease is lost first.
func (r *reader) forward(ctx context.Context, list []match) bool {
	defer r.f.waits.note(r, nil, nil)
	unfinished, rejected := list, map[copyKey]bool{}
	for n := 0; !r.lease.Lost(); n++ {
		b := r.publish(list)
		select {
		case <-b.settled:
		case <-ctx.Done():
			return false
		}
		var failed []match
		for i, err := range b.errs {
			switch {
			case err == nil:
				r.f.stats.Forwarded.Add(1)
			case router.Temporary(err):
				failed = append(failed, list[i])
			default:
				rejected[copyKey{list[i].route, list[i].position}] = true
				r.f.reportSkipped(&list[i], err)
			}
		}
		unfinished = r.finish(unfinished, failed, rejected)
		if len(failed) == 0 {
			return true
		}
		r.stalled.Store(true)
		notify(r.commitDue)
		r.f.waits.note(r, list, b.errs)
		list = failed
		if !delay.Sleep(ctx, backoff.Delay(n)) {
			break
		}
	}
	return false
}

// finish moves each route's position up to its first failed copy, and returns the copies from there on. A wait can
// outlast the router's memory of message ids, so the next holder of the lease must not repeat a stored copy.
func (r *reader) finish(list, failed []match, rejected map[copyKey]bool) (unfinished []match) {
	firstFailed := map[int]int64{}
	for i := len(failed) - 1; i >= 0; i-- {
		firstFailed[failed[i].route] = failed[i].position
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	positions := map[int]int64{}
	maps.Copy(positions, r.done.byRoute)
	for i := range list {
		route, position := list[i].route, list[i].position
		if first, waits := firstFailed[route]; waits && position >= first {
			unfinished = append(unfinished, list[i])
			continue
		}
		r.splitSpan(route, position, !rejected[copyKey{route, position}])
		positions[route] = position
	}
	r.done.byRoute = positions
	return unfinished
}

// reportSkipped records a rejected copy under the id of its original, which is the one that people know.
func (f *Forwarder) reportSkipped(m *match, err *wireerr.Error) {
	route := &f.o.Routes[m.route]
	f.o.Router.Inspector().Record(inspect.Rejection{
		MessageID: string(m.view.MessageID), Source: f.principals[m.route].Name(), Topic: route.To.String(),
		Code: err.Code, Message: err.Message, At: time.Now(),
		Copy: &inspect.Copy{Route: route.Name, Topic: string(m.view.Topic), Position: uint64(m.position)},
	})
	f.stats.Rejected.Add(1)
	f.rejections.add(route.Name, err)
}

// publish begins a batch. The previous batch has settled.
func (r *reader) publish(list []match) *batch {
	n := len(list)
	b := &batch{firstID: r.nextID, settled: make(chan struct{}), pending: n, known: make([]bool, n), errs: make([]*wireerr.Error, n)}
	r.batch.Store(b)
	for _, x := range r.republishers {
		x.Resume()
	}
	for i := range list {
		route, principal := &r.f.o.Routes[list[i].route], &r.f.principals[list[i].route]
		if e, err := r.f.derive(route, principal, &list[i].view); e != nil {
			r.republisher(principal.Name()).Republish(r.nextID, principal, route.To, e)
		} else {
			b.settle(r.nextID, err)
		}
		r.nextID++
	}
	return b
}

// republisher returns the republisher of a principal.
func (r *reader) republisher(source string) *router.Republisher {
	x := r.republishers[source]
	if x == nil {
		x = r.f.o.Router.NewRepublisher(router.RepublisherOptions{
			Source: source, Lease: r.lease, Span: "aether.forward", Forwards: true,
			OnResult: func(id uint64, res router.Result) { r.batch.Load().settle(id, res.Err) },
		})
		r.republishers[source] = x
	}
	return x
}

// derive returns the envelope that a route makes of a message. It returns neither an envelope nor
// an error for a message that has expired or whose workspace was deleted.
func (f *Forwarder) derive(route *topology.Route, principal *acl.Principal, v *envelope.View) (*envelope.Envelope, *wireerr.Error) {
	if f.obsolete(v) {
		return nil, nil
	}
	hops, source := 0, string(v.Source)
	metadata := v.Metadata()
	if first, ok := metadata[metaSource]; ok {
		source = first
		hops, _ = strconv.Atoi(metadata[metaHops])
	}
	if hops >= topology.MaxHops {
		return nil, wireerr.New(wireerr.PermissionDenied, "the message has been forwarded %d times, which is the limit", hops)
	}
	if denied := f.mayObserve(principal, v); denied != nil {
		return nil, denied
	}
	if metadata == nil {
		metadata = map[string]string{}
	}
	metadata[metaSource], metadata[metaHops], metadata[metaRoute] = source, strconv.Itoa(hops+1), route.Name
	return &envelope.Envelope{
		Payload: v.Payload, Type: v.Type, Metadata: metadata, Workspace: route.To.Workspace(), MessageID: messageID(route.Name, v),
		Subject: string(v.Subject), ExpiresAtMS: v.ExpiresAtMS, ByRetention: v.ByRetention, AgentScoped: v.AgentScoped, Hops: v.Hops,
	}, nil
}

// obsolete reports whether a message has expired, or belongs to an erased user or a deleted workspace.
func (f *Forwarder) obsolete(v *envelope.View) bool {
	return v.Expired(time.Now().UnixMilli()) || f.o.Router.Workspaces().Erased(v) || len(v.Workspace) > 0 && f.o.Router.Workspaces().Deleted(v.Workspace, v.Era)
}

// mayObserve allows a route to read its source, unless a rule denies that.
func (f *Forwarder) mayObserve(principal *acl.Principal, v *envelope.View) *wireerr.Error {
	from, err := address.Parse(string(v.Topic))
	if err != nil {
		return wireerr.New(wireerr.InvalidTopic, "%v", err)
	}
	if f.o.Router.Rules().Effect(principal, acl.ActionObserve, from) == acl.Deny {
		return wireerr.New(wireerr.PermissionDenied, "a rule denies observing %s", from)
	}
	return nil
}

// messageID returns the id of a forwarded message. It is the same on every attempt and gateway.
func messageID(route string, v *envelope.View) string {
	h := sha256.New()
	var length []byte
	for _, part := range [][]byte{[]byte(route), v.IDOwner(), v.Topic, v.MessageID} {
		length = strconv.AppendInt(length[:0], int64(len(part)), 10)
		h.Write(append(length, ':'))
		h.Write(part)
	}
	if v.Era != 0 { // a recreated workspace may reuse ids
		h.Write(strconv.AppendUint(length[:0], uint64(v.Era), 10))
	}
	return "fw-" + hex.EncodeToString(h.Sum(nil)[:16])
}

// rejectionLog logs rejected messages, at most once a minute for each route and error code.
type rejectionLog struct {
	log     *slog.Logger
	message string

	warnings loglimit.Limiter
}

func (l *rejectionLog) add(route string, err *wireerr.Error) {
	leftOut, due := l.warnings.Allow(loglimit.Rate{Every: time.Minute}, time.Now(), route, string(err.Code))
	if due {
		l.log.Warn(l.message, "route", route, "code", string(err.Code), "reason", err.Message, "messages", leftOut+1)
	}
}
