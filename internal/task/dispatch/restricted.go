package dispatch

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// This file serves the queues that an operator has paused or limited; see package control. Their calls never
// take the short way.

// maxWoken bounds the agents of a pool whose queues are served when its limit has room again. They compete
// for that room, so a sample is enough. [Dispatcher.sweepTargets] serves the others.
const maxWoken = 8

func (d *Dispatcher) restricted(t *store.Task) bool {
	return t.IsCall() && d.o.Controls.Restricts(t.Queue())
}

// nextAllowedCalls is [Dispatcher.nextCalls] without the calls that a pause or a limit holds back.
func (d *Dispatcher) nextAllowedCalls(ctx context.Context, q store.CallSelection) (allowed []store.Task, more bool, err error) {
	room, err := d.o.Controls.Room(ctx, q.CallQueue)
	if err != nil {
		return nil, false, err
	}
	var relatives, front []store.Task
	q.SkipCallers, q.Wanted = room.FullCallers(), min(q.Wanted, room.Free())
	relatives, err = d.o.Controls.Relatives(ctx, q.CallQueue, room)
	if err == nil && room.Free() > 0 {
		front, more, err = d.nextCalls(ctx, q)
	}
	for _, t := range slices.Concat(front, relatives) {
		if !assignable(&t) || needsOf(&t).omittedBy(&q) || slices.Contains(q.Skip, t.ID) {
			continue
		}
		fits := room.Take(&t)
		if fits {
			allowed = append(allowed, t)
		}
		more = more || !fits
	}
	return allowed, more && len(allowed) > 0, err
}

// serveRestricted serves the queues of a pool and of its agents, after their controls may have got room.
func (d *Dispatcher) serveRestricted(ctx context.Context, pool store.Pool) {
	queues := []store.CallQueue{{Pool: pool}}
	for _, kind := range []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask} {
		prefix := identityPrefix(kind, pool)
		targets, err := d.o.Store.QueuedTargets(ctx, prefix, sweepPage)
		d.o.LogFailure("listing the queues of a pool's agents failed", err)
		for _, target := range targets {
			if strings.HasPrefix(target, prefix) {
				queues = append(queues, store.CallQueue{Target: target})
			}
		}
	}
	rand.Shuffle(len(queues), func(i, j int) { queues[i], queues[j] = queues[j], queues[i] })
	for i, q := range queues { // one at a time, so that the order decides who gets the room
		if q.Target == "" {
			d.servePool(ctx, pool, true)
		} else if i < maxWoken {
			d.serveTarget(ctx, q.Target, true)
		}
	}
}

// offerPastLimit offers a call to its workers although its limit seems full. The assignment succeeds if the
// calls that fill the limit wait for it.
func (d *Dispatcher) offerPastLimit(ctx context.Context, t *store.Task) bool {
	if t.Mode != store.TaskPool {
		assigned, _ := d.assignTarget(ctx, t.Target, offerOf(t))
		return assigned
	}
	assigned, _ := d.assignToPool(ctx, []store.Task{*t}, nil, &store.CallSelection{CallQueue: t.Queue()})
	return assigned > 0
}
