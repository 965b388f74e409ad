package router

import (
	"context"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// RabbitMQ removes only closed segments, and release 3.10 looks for them only when it closes another one. A quiet
// stream would therefore keep its entries, and with them all rows of the store, for ever. So once for each retention
// age, the elected gateway appends a segment's worth of markers to a stream with overdue entries. One padding closes
// the segment of an entry, and the next one makes the broker remove that segment.

const (
	// padInterval is how often the elected gateway checks each stream.
	padInterval = touchInterval / 4
	// padGrace is how long an entry may be overdue. A busy stream removes it meanwhile, and needs no padding.
	padGrace = touchInterval
	// padEntryKiB is the size of a marker's payload, and padRate bounds the bytes that a padder reads or writes a second.
	padEntryKiB = 64
	padRate     = 16 << 20
	// padReserve is the number of segments that a stream needs beside its recent entries: one for the padding, one for
	// the overdue entries that share a segment with recent ones, and one for the traffic during the padding.
	padReserve = 3
	// padProducer is the producer name of all gateways' padding; see [padID].
	padProducer = "aether-padding"
)

// padID is the publishing id of a padding's entry. The broker remembers the last id of a producer name, and discards
// an entry whose id is not higher. So every gateway can see when a stream was last padded, or continue an interrupted
// padding, and two gateways that both believe that they are elected store only one padding.
//
// The high bits are the Unix time at which the padding began, and the low bits count its KiB so far. The last entry
// has the time of the end, and a count of 0.
type padID uint64

const padCountBits = 24 // a segment has at most 3 GiB

func padIDAt(t time.Time) padID  { return padID(t.Unix()) << padCountBits }
func (id padID) time() time.Time { return time.Unix(int64(id>>padCountBits), 0) }
func (id padID) bytes() int64    { return int64(id%(1<<padCountBits)) << 10 }

// padder pads one stream. Its job owns it.
type padder struct {
	r      *Router
	log    streams.Segmented
	stream int
	// end writes a barrier record and returns a position in its entry, or a later one.
	end func(context.Context) (int64, error)
	// metadata is that of the stream's barrier records.
	metadata map[string]string
	// postponed is the time before which a padding cannot be safe.
	postponed time.Time
}

// paddingJobs returns a job for each stream. A log that removes single entries needs none.
func (r *Router) paddingJobs() (jobs []maintenance.Job) {
	log, segmented := r.opts.Driver.(streams.Segmented)
	if !segmented || r.opts.Retention <= 0 {
		return nil
	}
	for stream := range r.opts.Driver.Partitions() {
		p := &padder{r: r, log: log, stream: stream, end: r.dead.End}
		if stream < len(r.parts) {
			// A starting gateway looks for the first fingerprint, and must not have to read past the padding.
			p.end, p.metadata = r.parts[stream].end, map[string]string{placementKey: r.readiness.fingerprint}
		}
		jobs = append(jobs, maintenance.Job{Name: "pad stream " + strconv.Itoa(stream), Every: padInterval, Elected: true, Run: p.padIfDue})
	}
	return jobs
}

func (p *padder) padIfDue(ctx context.Context) error {
	now, maxAge := p.r.now(), p.r.opts.Retention
	if now.Before(p.postponed) {
		return nil
	}
	oldest, err := p.r.oldestTime(ctx, p.stream)
	if err != nil || now.Sub(oldest) < maxAge+padGrace {
		return err
	}
	producer, err := p.open(ctx, func(uint64) {})
	if err != nil {
		return err
	}
	last := padID(producer.LastID())
	_ = producer.Close()
	// The segment that the last padding closed must be overdue by the broker's clock too.
	if last.bytes() == 0 && now.Sub(last.time()) < maxAge+padInterval {
		return nil
	}
	segment, known := p.log.SegmentBytes(p.stream)
	if !known {
		p.postpone(now, "streams.retention is not in force; run `gateway doctor`")
		return nil
	}
	safe, err := p.hasRoom(ctx, segment)
	if err != nil || !safe {
		return err
	}
	return p.pad(ctx, last, segment)
}

func (p *padder) open(ctx context.Context, confirmed func(uint64)) (streams.Producer, error) {
	ctx, cancel := context.WithTimeout(ctx, readerIdle)
	defer cancel()
	return p.r.opts.Driver.OpenProducer(ctx, p.stream, padProducer, confirmed)
}

// postpone leaves the stream alone until the entries of a time are overdue.
func (p *padder) postpone(written time.Time, reason string) {
	p.postponed = written.Add(p.r.opts.Retention)
	p.r.log.Warn("a stream cannot be padded, which delays the expiry of its messages and of the store's old rows",
		"partition", p.stream, "reason", reason, "until", p.postponed)
}

// hasRoom reports whether the size limit would spare all recent entries, which are those that are not overdue. The
// size of the others does not matter, because the broker removes them first. So a full stream that has become quiet is
// padded too. RabbitMQ 3.10 reports no sizes, so hasRoom reads the recent entries.
func (p *padder) hasRoom(ctx context.Context, segment int64) (bool, error) {
	if p.r.opts.RetentionBytes <= 0 {
		return true, nil
	}
	now, room := p.r.now(), p.r.opts.RetentionBytes-padReserve*segment
	if room <= 0 {
		p.postpone(now, "streams.retention.max_bytes is not above three times streams.segment_bytes")
		return false, nil
	}
	end, err := p.end(ctx)
	if err != nil {
		return false, err
	}
	var size int64
	var inFirstSegment streams.Entry // the last entry within one segment's size
	began, recent := time.Now(), streams.Since(now.Add(-p.r.opts.Retention-clockSkew))
	err = streams.Reading{Driver: p.r.opts.Driver, Partition: p.stream, From: recent, Idle: readerIdle}.Each(ctx, func(e streams.Entry) bool {
		if size < segment {
			inFirstSegment = e
		}
		size += int64(len(e.Data)) + backlog.EntryOverhead
		return size <= room && history.EndOf(e.Offset) < end && pacePadder(ctx, began, size)
	})
	if err == nil && size > room {
		written := earlier(now, time.UnixMilli(history.OldestTimestamp(inFirstSegment)))
		p.postpone(written, "its recent messages almost fill streams.retention.max_bytes")
	}
	return size <= room && ctx.Err() == nil, err
}

// pad appends a padding, or the rest of one, unless another gateway has written since the id last. It has one entry in
// flight, on a connection of its own, so it takes no room in the queues of the senders.
func (p *padder) pad(ctx context.Context, last padID, segment int64) error {
	confirms := make(chan struct{}, 1)
	producer, err := p.open(ctx, func(uint64) { confirms <- struct{}{} })
	if err != nil {
		return err
	}
	defer func() { _ = producer.Close() }()
	if padID(producer.LastID()) != last {
		return nil
	}
	store := func(id padID, entry []byte) error {
		err := producer.Send(uint64(id), entry)
		if err != nil {
			return err
		}
		select {
		case <-confirms:
			return nil
		case <-producer.Done():
			return streams.ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	id := last
	if last.bytes() == 0 {
		id = padIDAt(p.r.now())
	}
	// All entries are equal, so that the tails cache only one.
	kib := max(min(padEntryKiB, segment>>10, int64(streams.MaxPayload(p.r.opts.Driver))>>10), 1)
	entry := p.marker(kib << 10)
	for began := time.Now(); id.bytes() < segment; pacePadder(ctx, began, id.bytes()-last.bytes()) {
		id += padID(kib)
		err = store(id, entry)
		if err != nil {
			return err
		}
	}
	// The broker closes a full segment at the next entry. The time is rounded up, and the clock may have gone back.
	err = store(max(padIDAt(p.r.now().Add(time.Second)), padIDAt(id.time().Add(time.Second))), p.marker(0))
	if err == nil {
		p.r.log.Info("padded a stream, so that the broker removes its overdue messages", "partition", p.stream, "bytes", id.bytes())
	}
	return err
}

// marker returns an entry that every reader skips. It has a timestamp, because no row expires while the first entry
// of a partition has none.
func (p *padder) marker(payload int64) []byte {
	e := envelope.Envelope{Kind: envelope.Marker, TimestampMS: p.r.nowMS(), Metadata: p.metadata, Payload: make([]byte, payload)}
	return streams.AppendEnvelope(streams.BeginEntry(nil), e.Append(nil))
}

// pacePadder waits until padRate allows some bytes since a time. It reports false if ctx ends first.
func pacePadder(ctx context.Context, since time.Time, bytes int64) bool {
	return delay.Sleep(ctx, time.Duration(float64(bytes)/padRate*float64(time.Second))-time.Since(since))
}
