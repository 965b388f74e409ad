package router

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// broker gives a log in memory the retention of RabbitMQ 3.10. It closes a full segment at the next entry, and only
// then removes old ones. RabbitMQ 4 also calls [broker.retain] once an hour.
type broker struct {
	log                    *streamstest.Memory
	maxAge                 time.Duration
	maxBytes, segmentBytes int

	mu       sync.Mutex
	segments map[int][]*brokerSegment
	// paddings are the stored entries of padding, by stream.
	paddings map[int][]padEntry
	// removedEarly counts the messages that the size limit has removed before maxAge.
	removedEarly int
}

type brokerSegment struct {
	end      uint64 // the offset after its last entry
	bytes    int
	lastAt   time.Time
	messages []time.Time
}

type padEntry struct {
	at      time.Time
	payload int
}

// grew assigns the new entries of a stream to segments.
func (b *broker) grew(stream int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range b.log.Entries(stream) {
		list := b.segments[stream]
		if len(list) > 0 && e.Offset < list[len(list)-1].end {
			continue
		}
		full := len(list) == 0 || list[len(list)-1].bytes >= b.segmentBytes
		if full {
			list = append(list, &brokerSegment{})
		}
		open := list[len(list)-1]
		open.end, open.lastAt, open.bytes = e.Offset+1, time.Now(), open.bytes+len(e.Data)+backlog.EntryOverhead
		var v envelope.View
		for it := streams.Open(e.Data); it.Next() && v.Parse(it.Bytes()) == nil; {
			if v.Kind != envelope.Marker {
				open.messages = append(open.messages, time.Now())
			} else if v.Origin == 0 {
				b.paddings[stream] = append(b.paddings[stream], padEntry{time.Now(), len(v.Payload)})
			}
		}
		b.segments[stream] = list
		if full {
			b.trim(stream)
		}
	}
}

func (b *broker) retain() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for stream := range b.segments {
		b.trim(stream)
	}
}

func (b *broker) trim(stream int) {
	list, size := b.segments[stream], 0
	for _, s := range list {
		size += s.bytes
	}
	for ; len(list) > 1 && (size > b.maxBytes || time.Since(list[0].lastAt) > b.maxAge); list = list[1:] {
		for _, at := range list[0].messages {
			if time.Since(at) < b.maxAge {
				b.removedEarly++
			}
		}
		size -= list[0].bytes
		b.log.Trim(stream, list[0].end)
	}
	b.segments[stream] = list
}

// messages counts the messages and dead letters in a stream.
func (b *broker) messages(stream int) (n int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, s := range b.segments[stream] {
		n += len(s.messages)
	}
	return n
}

// padded returns the payload of all paddings of a stream, and the times at which they ended.
func (b *broker) padded(stream int) (bytes int, ends []time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range b.paddings[stream] {
		bytes += e.payload
		if e.payload == 0 {
			ends = append(ends, e.at)
		}
	}
	return bytes, ends
}

// brokerDriver is a gateway's driver for a [broker].
type brokerDriver struct {
	streams.Driver
	b *broker
	// segmentBytes is the configured size, and unknown reports that the streams were declared otherwise.
	segmentBytes int64
	unknown      bool
}

func (d *brokerDriver) SegmentBytes(int) (int64, bool) { return d.segmentBytes, !d.unknown }

func (d *brokerDriver) OpenProducer(ctx context.Context, stream int, name string, confirmed func(uint64)) (streams.Producer, error) {
	return d.Driver.OpenProducer(ctx, stream, name, func(id uint64) {
		d.b.grew(stream)
		confirmed(id)
	})
}
