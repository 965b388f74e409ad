package keeper

import (
	"context"
	"errors"
	"maps"
	"math"
	"strings"
	"time"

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
	began    time.Time
	accounts map[string]*account
	watched  int
}

// account is the part of a count that belongs to one workspace.
type account struct {
	// bytes includes forwarded, the messages for which a forwarder waits.
	bytes, forwarded int64
	// The other fields show cheaply whether the account has changed. It has not if the oldest message of each consumer
	// is still unfinished, and no message has expired, which first happens after expiresMS. An account is volatile if
	// it can change in other ways: it has retries, claims, a forwarder, or more consumers than a count remembers.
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

// watch notes when a listed message expires, and whether it is the oldest one of its consumer.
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
	c, measured := &count{cut: cut, began: k.o.Now(), accounts: map[string]*account{}}, map[place]backlog.Sized{}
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
			m.Copied = true // the fetch has found it in the log or as a copy, so only its age can end it
		}
		measured[key] = m
		if at.charges(o.consumer, &m) && counted.add(m.Position) {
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

// listCounter adds the lists of one partition to a count, up to the position last.
type listCounter struct {
	count     *count
	partition int
	at        moment
	last      int64
	// counted and forwarded have the messages that are already in an account's bytes, and in its forwarded bytes.
	counted, forwarded positionSet
}

func (lc *listCounter) counts(l *list, m *backlog.Sized) bool {
	return m.Position <= lc.last && lc.at.charges(l.consumer, m)
}

// add takes the groups of [Partition.eachGroup], in their order.
func (lc *listCounter) add(group []*list) {
	lc.counted.forgetBelow(group[0].row.First)
	lc.forwarded.forgetBelow(group[0].row.First)
	for _, l := range group {
		for m := range l.each {
			if !lc.counts(l, m) {
				continue
			}
			a := lc.count.account(m.Workspace)
			lc.count.watch(a, lc.partition, l.consumer, m)
			if lc.counted.add(m.Position) {
				a.bytes += int64(m.Bytes)
			}
			if l.forwards && lc.forwarded.add(m.Position) {
				a.forwarded += int64(m.Bytes)
			}
		}
	}
}

// countLists counts the listed messages, apart from those that are already counted.
func (p *Partition) countLists(ctx context.Context, c *count, log store.LogRef, counted positionSet) error {
	lc := listCounter{count: c, partition: p.id, at: p.now(), last: log.Position, counted: counted, forwarded: positionSet{}}
	return p.eachGroup(ctx, store.Range{Last: log.Position}, func(group []*list) error {
		err := p.measure(ctx, log, group, lc.counts)
		if err == nil {
			lc.add(group)
		}
		return err
	})
}

// measure reads and stores the sizes of the segments that are stored without them.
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
