package router

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
)

// failedJobsTimeout bounds the wait for a pool, which may itself be waiting for the store.
const failedJobsTimeout = 500 * time.Millisecond

// openOf implements [inspect.Inspector.Open].
func (r *Router) openOf(ctx context.Context, topic string) (list []inspect.Open) {
	ctx, cancel := context.WithTimeout(ctx, failedJobsTimeout)
	defer cancel()
	engineKey := r.inspector.EngineKeyOf(topic)
	var failed map[uint64]store.Retry
	for _, sub := range r.subs.list() {
		if failed == nil && sub.reads.Workers == topic && sub.worker != nil {
			failed = sub.worker.FailedJobsOfPool(ctx)
		}
		for d := range sub.box.Unanswered {
			if d.Address == topic || engineKey != "" && d.Address == engineKey {
				open, job := sub.describe(d), failed[d.Position]
				open.Topic, open.Nacks, open.Crashes, open.LastError = topic, job.Nacks, job.Crashes, cmp.Or(open.LastError, job.LastError)
				list = append(list, open)
			}
		}
	}
	return list
}

// describe returns what the session itself knows of an open delivery.
func (s *Subscription) describe(d delivery.Unanswered) inspect.Open {
	open := inspect.Open{Topic: d.Address, Position: d.Position, Consumer: s.reads.Identity, ForMS: d.ForMS}
	if d.Tries != nil {
		open.InPlace, open.Tries, open.LastError = true, d.Tries.Count, d.Tries.LastError
	}
	return open
}

// retriedInPlace implements [inspect.Inspector.RetriedInPlace].
func (r *Router) retriedInPlace() (addresses []string) {
	for _, sub := range r.subs.list() {
		if address := sub.box.RetriedInPlace(); address != "" {
			addresses = append(addresses, address)
		}
	}
	return addresses
}

// SlowDeliveries returns, for up to n addresses, the delivery in this gateway's sessions that has been open for
// longest. It omits those that are younger than age, and reads only the oldest delivery of each session.
func (r *Router) SlowDeliveries(age time.Duration, n int) []inspect.Open {
	slowest := map[string]inspect.Open{}
	for _, sub := range r.subs.list() {
		for d := range sub.box.Unanswered {
			if d.ForMS >= max(age.Milliseconds(), slowest[d.Address].ForMS) {
				slowest[d.Address] = sub.describe(d)
			}
			break
		}
	}
	return inspect.Longest(slices.Collect(maps.Values(slowest)), n)
}
