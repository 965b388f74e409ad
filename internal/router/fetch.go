package router

import (
	"context"
	"errors"
	"time"
	"weak"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/streams"
)

const fetchTimeout = 10 * time.Second

var (
	errGone        = errors.New("router: the log no longer has the message")
	errReaderIdle  = errors.New("router: the log returned no entries")
	errReadersGone = errors.New("router: the entries that lagging consumers need were removed")
)

// neverStored reports whether a live delivery that has no position will have
// none, because the tail has shown what was numbered after it (S3).
func (p *partition) neverStored(in *inbox, id uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return in.NeverStored(id, p.seen)
}

// fetch reads a single message again.
func (r *Router) fetch(p *partition, position streams.Position) (envelope.View, error) {
	f := fetcher{p: p}
	return f.read(position)
}

// fetcher reads single messages of a partition. It remembers the last entry that it read
// from the broker, because retries tend to share entries. It is not safe for concurrent
// use.
type fetcher struct {
	p      *partition
	last   weak.Pointer[streams.Entry]
	readAt time.Time
}

// fetch is read for the messages of one address, or of [address.AllEvents]. A message of another
// address at the position means that the log was recreated.
func (f *fetcher) fetch(topic string, position streams.Position) (envelope.View, error) {
	v, err := f.read(position)
	if err == nil && string(v.Topic) != topic && (topic != address.AllEvents || !address.IsEvent(string(v.Topic))) {
		return envelope.View{}, errGone
	}
	return v, err
}

func (f *fetcher) read(position streams.Position) (v envelope.View, err error) {
	e, err := f.entry(position.Offset())
	if err != nil {
		return v, err
	}
	it := streams.Open(e.Data)
	for it.Next() {
		if it.Index() == position.Index() && v.Parse(it.Bytes()) == nil {
			return v, nil
		}
	}
	return v, errGone
}

func (f *fetcher) entry(offset uint64) (streams.Entry, error) {
	f.p.mu.Lock()
	e, ok := f.p.recent.entry(offset)
	f.p.mu.Unlock()
	if ok {
		return e, nil
	}
	if last := f.last.Value(); last != nil && last.Offset == offset && time.Since(f.readAt) < time.Second {
		return *last, nil
	}
	read, err := f.p.r.fetchEntry(f.p, offset)
	if err == nil {
		f.last, f.readAt = weak.Make(&read), time.Now()
	}
	return read, err
}

func (r *Router) fetchEntry(p *partition, offset uint64) (streams.Entry, error) {
	select {
	case r.fetching <- struct{}{}:
	case <-r.ctx.Done():
		return streams.Entry{}, r.ctx.Err()
	}
	defer func() { <-r.fetching }()
	ctx, cancel := context.WithTimeout(r.ctx, fetchTimeout)
	defer cancel()
	found := make(chan streams.Entry, 1)
	c, err := r.driver.OpenConsumer(ctx, p.id, streams.From(offset), func(e streams.Entry) {
		select {
		case found <- e:
		default:
		}
	})
	if err != nil {
		return streams.Entry{}, err
	}
	defer func() { _ = c.Close() }()
	select {
	case e := <-found:
		if e.Offset != offset {
			return streams.Entry{}, errGone
		}
		return e, nil
	case <-c.Done():
		return streams.Entry{}, streams.ErrClosed
	case <-ctx.Done():
		return streams.Entry{}, ctx.Err()
	}
}
