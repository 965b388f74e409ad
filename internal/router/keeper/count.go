package keeper

import (
	"context"
	"errors"
	"maps"
	"math"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// maxWatched bounds the consumers that a count remembers. A workspace with further ones is always counted again.
const maxWatched = 1 << 14

// count has the unfinished bytes of each workspace before a cut (rule U5). It does not change once it is published.
type count struct {
	cut      usage.Cut
	accounts map[string]*account
	watched  int
}

type account struct {
	// bytes includes forwarded, the messages for which a forwarder waits.
	bytes, forwarded int64
	// The account stays true until expiresMS, while the oldest message of each consumer stays unfinished. That says
	// nothing about a volatile one.
	oldest    map[string]watchedMessage
	expiresMS int64
	volatile  bool
}

type watchedMessage struct {
	partition int
	message   backlog.Sized
}

func (c *count) account(name string) *account {
	if c.accounts[name] == nil {
		c.accounts[name] = &account{oldest: map[string]watchedMessage{}, expiresMS: math.MaxInt64}
	}
	return c.accounts[name]
}

// watch notes what can finish a listed message.
func (c *count) watch(a *account, partition int, of *consumer, m *backlog.Sized) {
	if m.ExpiresMS != 0 {
		a.expiresMS = min(a.expiresMS, m.ExpiresMS)
	}
	if _, known := a.oldest[of.key]; known || a.volatile {
		return
	}
	a.volatile = of.forwards || c.watched == maxWatched
	if !a.volatile {
		a.oldest[of.key] = watchedMessage{partition, *m}
		c.watched++
	}
}

// place identifies a message across resets.
type place struct {
	partition            int
	generation, position int64
}

// countUpTo counts each partition up to the position of its reference.
func (k *Keeper) countUpTo(ctx context.Context, cut usage.Cut, logs []store.LogRef) (*count, error) {
	open, err := k.readOutstanding(ctx, "", lastAddress)
	if err != nil {
		return nil, err
	}
	c, measured := &count{cut: cut, accounts: map[string]*account{}}, map[place]backlog.Sized{}
	for _, p := range k.parts {
		counted := positionSet{}
		err := p.countOutstanding(ctx, c, logs[p.id], open, counted, measured)
		if err == nil {
			err = p.countLists(ctx, c, logs[p.id], counted)
		}
		if err != nil {
			maps.Copy(k.counter.measured, measured)
			return nil, err
		}
	}
	k.counter.measured = measured
	delete(c.accounts, "")
	return c, nil
}

// countOutstanding counts retries and claims. Their rows have no size, so a gateway measures each of them once.
func (p *Partition) countOutstanding(ctx context.Context, c *count, log store.LogRef, open []outstanding, counted positionSet, measured map[place]backlog.Sized) error {
	at, fetcher := p.now(), p.Log.NewFetcher()
	for _, o := range open {
		if o.position > log.Position || !p.Owns(o.key) {
			continue
		}
		key := place{p.id, log.Generation, o.position}
		m, known := p.k.counter.measured[key]
		if !known {
			v, err := p.fetch(ctx, &fetcher, o)
			if err != nil {
				return err
			}
			m = backlog.Describe(&v, o.position)
			m.Copied = true
		}
		measured[key] = m
		if at.waits(o.consumer, &m) && at.exists(&m.Message) && counted.add(m.Position) {
			a := c.account(m.Workspace)
			a.bytes, a.volatile = a.bytes+int64(m.Bytes), true
		}
	}
	return nil
}

// fetch returns the envelope of a retry or a claim. It is empty if the message is lost or unreadable.
func (p *Partition) fetch(ctx context.Context, fetcher *history.Fetcher, o outstanding) (envelope.View, error) {
	topic := o.key
	if strings.HasPrefix(topic, address.AllEvents) {
		topic = address.AllEvents
	}
	v, err := fetcher.Fetch(topic, uint64(o.position))
	if err == nil || errors.Is(err, history.ErrGone) {
		return v, nil
	}
	offset := streams.Position(o.position).Offset()
	_, outage := p.entry(ctx, offset)
	if outage == nil && p.unreadable.has(offset) {
		err = nil
	}
	return envelope.View{}, err
}

func (p *Partition) countLists(ctx context.Context, c *count, log store.LogRef, counted positionSet) error {
	at, forwarded := p.now(), positionSet{}
	counts := func(l *list, m *backlog.Sized) bool {
		return m.Position <= log.Position && at.exists(&m.Message) && at.waits(l.consumer, m)
	}
	return p.eachGroup(ctx, store.Range{Last: log.Position}, func(group []*list) error {
		err := p.measure(ctx, log, group, counts)
		if err != nil {
			return err
		}
		counted.forgetBelow(group[0].row.First)
		forwarded.forgetBelow(group[0].row.First)
		for _, l := range group {
			for m := range l.each {
				if !counts(l, m) {
					continue
				}
				a := c.account(m.Workspace)
				c.watch(a, p.id, l.consumer, m)
				if counted.add(m.Position) {
					a.bytes += int64(m.Bytes)
				}
				if l.forwards && forwarded.add(m.Position) {
					a.forwarded += int64(m.Bytes)
				}
			}
		}
		return nil
	})
}

// measure reads and stores the sizes that the segments of release 0.8.0 lack.
func (p *Partition) measure(ctx context.Context, log store.LogRef, group []*list, counts func(*list, *backlog.Sized) bool) error {
	var needs []need
	for _, l := range group {
		for m := range l.each {
			if m.Bytes == 0 && counts(l, m) {
				needs = append(needs, need{l, m})
			}
		}
	}
	err := p.read(ctx, needs, func(n need, v *envelope.View) error {
		n.measure(v)
		return nil
	})
	if err != nil {
		return err
	}
	return p.storeSizes(ctx, log, group)
}
