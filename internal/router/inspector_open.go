package router

import (
	"context"
	"maps"
	"slices"
	"time"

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
				job := failed[d.Position]
				list = append(list, inspect.Open{
					Topic: topic, Position: d.Position, Consumer: sub.reads.Identity, ForMS: d.ForMS,
					Nacks: job.Nacks, Crashes: job.Crashes, LastError: job.LastError,
				})
			}
		}
	}
	return list
}

// SlowDeliveries returns, for up to n addresses, the delivery in this gateway's sessions that has been open for
// longest. It omits those that are younger than age, and reads only the oldest delivery of each session.
func (r *Router) SlowDeliveries(age time.Duration, n int) []inspect.Open {
	slowest := map[string]inspect.Open{}
	for _, sub := range r.subs.list() {
		for d := range sub.box.Unanswered {
			if d.ForMS >= max(age.Milliseconds(), slowest[d.Address].ForMS) {
				slowest[d.Address] = inspect.Open{Topic: d.Address, Position: d.Position, Consumer: sub.reads.Identity, ForMS: d.ForMS}
			}
			break
		}
	}
	return inspect.Longest(slices.Collect(maps.Values(slowest)), n)
}
