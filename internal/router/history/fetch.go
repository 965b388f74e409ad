package history

import (
	"cmp"
	"context"
	"errors"
	"time"
	"weak"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const fetchTimeout = 10 * time.Second

// ErrGone reports that the log no longer has an entry, or that a message has no copy either.
var ErrGone = errors.New("history: the log no longer has the message")

// Fetch reads the message at a position.
func (l *Log) Fetch(position uint64) (envelope.View, error) {
	f := l.NewFetcher()
	return f.read(streams.Position(position))
}

// Fetcher reads single messages. It remembers the last entry that it read, because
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
	ctx, cancel := context.WithTimeout(f.log.ctx, fetchTimeout)
	defer cancel()
	e, err := f.entry(ctx, position.Offset())
	if err != nil && !errors.Is(err, ErrGone) {
		return v, err
	}
	for it := streams.Open(e.Data); it.Next(); {
		if it.Index() == position.Index() && v.Parse(it.Bytes()) == nil {
			return v, nil
		}
	}
	found, err := f.log.scanCopies(ctx, int64(position), int64(position)+1, func(copied *envelope.View, _ int64) bool {
		v = *copied
		return false
	})
	if found {
		return v, nil
	}
	if err == nil && f.log.o.Missing != nil {
		err = f.log.o.Missing(ctx)
	}
	return envelope.View{}, cmp.Or(err, ErrGone)
}

func (f *Fetcher) entry(ctx context.Context, offset uint64) (streams.Entry, error) {
	rewinds := f.log.rewinds.Load()
	if last := f.last.Value(); last != nil && last.Offset == offset && f.rewinds == rewinds && time.Since(f.readAt) < time.Second {
		return *last, nil
	}
	read, err := f.log.Entry(ctx, offset)
	if err == nil {
		f.last, f.readAt, f.rewinds = weak.Make(&read), time.Now(), rewinds
	}
	return read, err
}
