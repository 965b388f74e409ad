package history

import (
	"context"
	"errors"
	"time"
	"weak"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const fetchTimeout = 10 * time.Second

// ErrGone reports that the log no longer has a message.
var ErrGone = errors.New("history: the log no longer has the message")

// Fetch reads the message at a position.
func (l *Log) Fetch(position uint64) (envelope.View, error) {
	f := l.NewFetcher()
	return f.read(streams.Position(position))
}

// Fetcher reads single messages. It remembers the last entry that it read from the broker, because
// retries tend to share entries. It is not safe for concurrent use.
type Fetcher struct {
	log     *Log
	last    weak.Pointer[streams.Entry]
	readAt  time.Time
	rewinds int64 // of the log, when last was read
}

// NewFetcher returns a fetcher for the log.
func (l *Log) NewFetcher() Fetcher { return Fetcher{log: l} }

// Fetch reads a message of one address, or of [address.AllEvents]. A message of another address at
// the position means that the log was recreated.
func (f *Fetcher) Fetch(topic string, position uint64) (envelope.View, error) {
	v, err := f.read(streams.Position(position))
	if err == nil && string(v.Topic) != topic && (topic != address.AllEvents || !address.IsEvent(string(v.Topic))) {
		return envelope.View{}, ErrGone
	}
	return v, err
}

func (f *Fetcher) read(position streams.Position) (v envelope.View, err error) {
	e, err := f.entry(position.Offset())
	if err != nil {
		return v, err
	}
	for it := streams.Open(e.Data); it.Next(); {
		if it.Index() == position.Index() && v.Parse(it.Bytes()) == nil {
			return v, nil
		}
	}
	return v, ErrGone
}

func (f *Fetcher) entry(offset uint64) (streams.Entry, error) {
	f.log.o.Lock.Lock()
	e, ok := f.log.o.Cache.entry(offset)
	f.log.o.Lock.Unlock()
	if ok {
		return e, nil
	}
	rewinds := f.log.rewinds.Load()
	if last := f.last.Value(); last != nil && last.Offset == offset && f.rewinds == rewinds && time.Since(f.readAt) < time.Second {
		return *last, nil
	}
	read, err := f.log.fetchEntry(offset)
	if err == nil {
		f.last, f.readAt, f.rewinds = weak.Make(&read), time.Now(), rewinds
	}
	return read, err
}

func (l *Log) fetchEntry(offset uint64) (streams.Entry, error) {
	select {
	case l.o.Slots.fetches <- struct{}{}:
		defer func() { <-l.o.Slots.fetches }()
	case <-l.ctx.Done():
		return streams.Entry{}, l.ctx.Err()
	}
	ctx, cancel := context.WithTimeout(l.ctx, fetchTimeout)
	defer cancel()
	found := make(chan streams.Entry, 1)
	c, err := l.o.Driver.OpenConsumer(ctx, l.o.Partition, streams.From(offset), func(e streams.Entry) {
		select {
		case found <- e:
		default:
		}
	})
	if err != nil {
		return streams.Entry{}, err
	}
	defer func() { _ = c.Close() }()
	quiet := time.NewTimer(quietTime)
	defer quiet.Stop()
	for {
		select {
		case e := <-found:
			if e.Offset != offset {
				return streams.Entry{}, ErrGone
			}
			return e, nil
		case <-quiet.C:
			if l.removed(ctx, offset) {
				return streams.Entry{}, ErrGone
			}
		case <-c.Done():
			return streams.Entry{}, streams.ErrClosed
		case <-ctx.Done():
			return streams.Entry{}, ctx.Err()
		}
	}
}
