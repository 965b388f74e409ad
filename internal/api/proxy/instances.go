package proxy

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	instancesKind = "proxy.instances"
	// instancesFresh is how long a gateway reuses its peers' instances of a service.
	instancesFresh = 2 * time.Second
	// maxRemembered bounds the cached lists; the oldest is evicted.
	maxRemembered = 4096
)

// instancesQuery asks a gateway for its instances of a service.
type instancesQuery struct {
	Service   string `json:"service"`
	Workspace string `json:"workspace"`
}

// instance is a connected instance of a service.
type instance struct {
	Address string `json:"address"`
	// Open reports that it serves HTTP to the query's workspace without a rule.
	Open bool `json:"open"`
}

// remoteServices caches the answers of other gateways.
type remoteServices struct {
	mu    sync.Mutex
	lists fifo.Map[instancesQuery, *instanceList]
}

type instanceList struct {
	done      chan struct{} // closed when the other fields are set
	at        time.Time
	instances []instance
	partial   bool // a gateway's answer may be missing
}

// pickInstance selects an instance of a service that the caller may call, at random. It prefers
// those of this gateway.
func (r *Service) pickInstance(ctx context.Context, q *request, wait bool) (address.Address, *httpcall.Error) {
	query := instancesQuery{Service: q.service, Workspace: q.from.Workspace}
	refusal := httpcall.Errorf(httpcall.Unavailable, "no instance of sv::%s is connected", q.service)
	pick := func(list []instance) (address.Address, bool) {
		for _, i := range rand.Perm(len(list)) {
			to, err := address.Parse(list[i].Address)
			if _, connected := r.o.Network.Lookup(list[i].Address); err != nil || !connected {
				continue
			}
			needs, denied := r.permit(&q.from, to)
			if denied == nil && (needs == "" || list[i].Open) {
				return to, true
			}
			if refusal = denied; denied == nil {
				refusal = errNeedsRule(to.String())
			}
		}
		return address.Address{}, false
	}
	if to, ok := pick(r.localInstances(query)); ok {
		return to, nil
	}
	if to, ok := pick(r.remote.cached(query)); ok {
		return to, nil
	}
	if gateways, _ := r.o.Network.Instances(); len(gateways) > 1 {
		if !wait {
			return address.Address{}, errLookup
		}
		list := r.askPeers(ctx, query)
		if to, ok := pick(list.instances); ok {
			return to, nil
		}
		if list.partial && refusal.Kind == httpcall.Unavailable {
			refusal.Message += ", or its gateway cannot be reached"
		}
	}
	return address.Address{}, refusal
}

func (r *Service) localInstances(q instancesQuery) []instance {
	r.mu.Lock()
	defer r.mu.Unlock()
	ports := r.services[q.Service]
	list := make([]instance, len(ports))
	for i, p := range ports {
		list[i] = instance{Address: p.Address.String(), Open: p.Serves && p.Workspaces.Covers(q.Workspace)}
	}
	return list
}

// listInstances answers another gateway. If the list does not fit, it sends a random part, with the
// open instances first.
func (r *Service) listInstances(_ context.Context, request []byte) []byte {
	var q instancesQuery
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	list := r.localInstances(q)
	rand.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	list = slices.Concat(
		slices.DeleteFunc(slices.Clone(list), func(i instance) bool { return !i.Open }),
		slices.DeleteFunc(list, func(i instance) bool { return i.Open }),
	)
	for ; ; list = list[:len(list)/2] {
		if b, err := json.Marshal(list); err != nil || len(b) <= rpc.MaxPayload {
			return b
		}
	}
}

// cached returns the remote instances, if they were listed recently.
func (s *remoteServices) cached(q instancesQuery) []instance {
	s.mu.Lock()
	defer s.mu.Unlock()
	if l, ok := s.lists.Get(q); ok && l.finished() && time.Since(l.at) < instancesFresh {
		return l.instances
	}
	return nil
}

func (l *instanceList) finished() bool {
	select {
	case <-l.done:
		return true
	default:
		return false
	}
}

// askPeers lists the instances of a service at the other gateways. Concurrent calls share one query.
func (r *Service) askPeers(ctx context.Context, q instancesQuery) *instanceList {
	s := &r.remote
	s.mu.Lock()
	l, ok := s.lists.Get(q)
	if ok && !l.finished() {
		s.mu.Unlock()
		<-l.done // the query has a deadline
		return l
	}
	l = &instanceList{done: make(chan struct{})}
	s.lists.Put(q, l)
	s.mu.Unlock()
	defer close(l.done)
	request, err := json.Marshal(q)
	if err != nil {
		return l
	}
	responses, certain := r.o.Peers.CallAll(ctx, instancesKind, request)
	l.partial = !certain
	for _, response := range responses {
		var list []instance
		if response.Err == nil && json.Unmarshal(response.Payload, &list) == nil {
			l.instances = append(l.instances, list...)
		} else {
			l.partial = true
		}
	}
	l.at = time.Now()
	return l
}
