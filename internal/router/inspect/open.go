package inspect

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Open is a delivery that has had neither an ack nor a nack. Gateways exchange it.
type Open struct {
	Topic    string `json:"topic"`
	Position uint64 `json:"position"`
	Consumer string `json:"consumer"`
	// ForMS is how long the consumer has had it.
	ForMS int64 `json:"for_ms"`
	// These describe the failed attempts of a job, because the store has no retry while a worker has the job.
	Nacks     int    `json:"nacks,omitempty"`
	Crashes   int    `json:"crashes,omitempty"`
	LastError string `json:"last_error,omitempty"`
	// InPlace reports that the consumer retries the message itself. Tries and LastError are then from its report.
	InPlace bool `json:"in_place,omitempty"`
	Tries   int  `json:"tries,omitempty"`
}

// Longest sorts deliveries, and returns the n that have been open for longest.
func Longest(list []Open, n int) []Open {
	slices.SortFunc(list, func(a, b Open) int { return cmp.Or(cmp.Compare(b.ForMS, a.ForMS), cmp.Compare(a.Position, b.Position)) })
	return list[:min(len(list), n)]
}

// Open returns the open deliveries of an address in this gateway's sessions.
func (x *Inspector) Open(ctx context.Context, topic string) []Open { return x.o.Open(ctx, topic) }

// RetriedInPlace returns the addresses whose consumer, in a session of this gateway, retries a message in place.
func (x *Inspector) RetriedInPlace() []string { return x.o.RetriedInPlace() }

// Retries returns the stored retries of an address or a pool, by position. Those of an event address are followed
// by the failed ones of the engine for all workspaces, which may concern other addresses of the partition.
func (x *Inspector) Retries(ctx context.Context, topic string) ([]store.Retry, error) {
	rows, err := x.o.Store.Retries(ctx, topic)
	key := x.EngineKeyOf(topic)
	if err != nil || key == "" {
		return rows, err
	}
	ofEngine, err := x.o.Store.Retries(ctx, key)
	ofEngine = slices.DeleteFunc(ofEngine, func(row store.Retry) bool { return retry.Failed(&row) == 0 })
	return append(rows, ofEngine...), err
}

// EngineKeyOf returns the [backlog.AllEventsKey] under which the engine for all workspaces reads an event address.
// It returns "" for anything else.
func (x *Inspector) EngineKeyOf(topic string) string {
	if !address.IsEvent(topic) || x.IsEngineKey(topic) {
		return ""
	}
	return backlog.AllEventsKey(x.o.Placement.Of(topic))
}

// IsEngineKey reports whether a name is the [backlog.AllEventsKey] of a partition. Open, Retries and FindAt
// accept such a key in place of an address.
func (x *Inspector) IsEngineKey(name string) bool { return x.byEngineKey[name] != nil }

// FindAt returns the messages of an address at some positions. It omits those that the log no longer has.
func (x *Inspector) FindAt(ctx context.Context, topic string, positions []uint64) (list []Found, _ error) {
	p := x.partitionOf(topic)
	if x.IsEngineKey(topic) {
		p, topic = x.byEngineKey[topic], address.AllEvents
	}
	fetcher := p.Log.NewFetcher()
	for _, position := range positions {
		v, err := fetcher.Fetch(topic, position)
		if errors.Is(err, history.ErrGone) {
			continue
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		list = x.appendMatch(list, string(v.MessageID), p, &v, int64(position))
	}
	return list, nil
}
