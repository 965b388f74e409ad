package deadletter

import (
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// An import stores its progress after this many dead letters, or this many bytes of the stream.
const (
	importLetters = 500
	importBytes   = 4 << 20
)

// errOvertaken reports that another gateway has moved the mark.
var errOvertaken = errors.New("deadletter: another gateway is importing the stream")

// isFinal reports whether no gateway of the previous release can read or write the stream any more.
func (q *Queue) isFinal(ctx context.Context) (bool, error) {
	if !q.stream.exists() {
		return true, nil
	}
	err := q.o.Store.RequireFinal(ctx, store.VersionDeadLetters, "the table of dead letters")
	if _, notFinal := errors.AsType[*store.NotFinalError](err); notFinal {
		return false, nil
	}
	return err == nil, err
}

// Import returns once the table has all that the stream of release 1.0.0 had at the time of the call.
func (q *Queue) Import(ctx context.Context) error {
	_, err := q.catchUp(ctx, 0)
	return err
}

// catchUp imports the stream, unless that is complete or this gateway's last import is younger than stale. The age
// counts from the call, so callers that wait together share one import. It returns the stored mark.
func (q *Queue) catchUp(ctx context.Context, stale time.Duration) (store.DeadLetterMark, error) {
	called := time.Now()
	mark, err := q.o.Store.DeadLetterMark(ctx)
	if err != nil || mark.Complete {
		return mark, err
	}
	select {
	case q.importing <- struct{}{}:
		defer func() { <-q.importing }()
	case <-ctx.Done():
		return mark, ctx.Err()
	}
	for {
		began := time.Now()
		mark, err = q.o.Store.DeadLetterMark(ctx)
		if err != nil || mark.Complete || called.Sub(q.importedAt) < stale {
			return mark, err
		}
		run := importRun{q: q, stored: mark, mark: mark}
		err = run.toTheEnd(ctx)
		if err == nil {
			q.importedAt = began
		}
		if !errors.Is(err, errOvertaken) {
			return run.stored, err
		}
	}
}

// importRun copies the stream from the stored mark up to a new barrier record.
type importRun struct {
	q *Queue
	// stored is the mark in the store, and mark includes letters.
	stored, mark store.DeadLetterMark
	letters      []store.DeadLetter
	// bytes is the size of the entries between the two marks.
	bytes int
	// tooYoung is set if the unread entries cannot have reached their age.
	tooYoung bool
}

func (r *importRun) toTheEnd(ctx context.Context) error {
	final, err := r.q.isFinal(ctx)
	if err == nil && r.q.stream.exists() {
		err = r.read(ctx)
	}
	if err != nil {
		return err
	}
	r.mark.Complete = final
	return r.commit(ctx)
}

func (r *importRun) read(ctx context.Context) error {
	s, now, maxAge := &r.q.stream, r.q.o.Now(), r.q.o.MaxAge
	r.tooYoung = maxAge == 0 || now.Sub(time.UnixMilli(r.mark.ReadMS)) < maxAge
	end, err := s.findEnd(ctx)
	if err != nil {
		return err
	}
	err = r.resume(ctx, end.Offset())
	if err != nil {
		return err
	}
	var failure error
	err = s.reading(streams.From(r.nextOffset())).Each(ctx, func(e streams.Entry) bool {
		failure = r.take(ctx, e)
		return failure == nil && e.Offset < end.Offset()
	})
	r.mark.ReadMS = now.UnixMilli()
	return cmp.Or(failure, err)
}

// nextOffset returns the offset after that of the last imported entry.
func (r *importRun) nextOffset() uint64 {
	if r.mark.Below == 0 {
		return 0
	}
	return streams.Position(r.mark.Below-1).Offset() + 1
}

func checksumOf(e streams.Entry) int64 { return int64(crc32.ChecksumIEEE(e.Data)) }

// resume starts again if the stream has lost its end or was recreated (delivery rule C2). The table keeps the dead
// letters that the stream has lost, so all records get new positions behind them.
func (r *importRun) resume(ctx context.Context, end uint64) error {
	first, err := r.q.stream.entry(ctx, streams.First())
	r.mark.First = uint64(streams.At(first.Offset, 0))
	next := r.nextOffset()
	if err != nil || first.Offset >= next {
		return err
	}
	if end >= next {
		last, err := r.q.stream.entry(ctx, streams.From(next-1))
		if err != nil || checksumOf(last) == r.mark.Checksum {
			return err
		}
	}
	r.mark.Shift, r.mark.Below = r.mark.Shift+r.mark.Below, 0
	return nil
}

// take adds the records of an entry. It skips those that cannot be decoded.
func (r *importRun) take(ctx context.Context, entry streams.Entry) error {
	err := r.reportGap(ctx, entry.Offset)
	if err != nil {
		return err
	}
	r.mark.Below, r.mark.Checksum = uint64(streams.At(entry.Offset, 0))+1, checksumOf(entry)
	for it := streams.Open(entry.Data); it.Next(); {
		position, e := uint64(streams.At(entry.Offset, it.Index())), new(aetherv1.MessageEnvelope)
		r.mark.Below = position + 1
		if proto.Unmarshal(it.Bytes(), e) != nil {
			continue
		}
		if s, ok := decodeTombstone(position, e); ok {
			err = r.remove(ctx, s)
			if err != nil {
				return err
			}
		} else if l, ok := decodeLetter(e); ok {
			l.Position = position + r.mark.Shift
			r.letters = append(r.letters, l)
		}
	}
	r.bytes += len(entry.Data)
	if len(r.letters) < importLetters && r.bytes < importBytes {
		return nil
	}
	return r.commit(ctx)
}

// reportGap records a loss if the stream's size limit has removed the entries between the mark and an offset. Their
// number is unknown, so they count as one dead letter.
func (r *importRun) reportGap(ctx context.Context, offset uint64) error {
	next := r.nextOffset()
	if next == 0 || offset == next || !r.tooYoung {
		return nil
	}
	first, err := r.q.stream.entry(ctx, streams.First())
	if err != nil || first.Offset <= next { // the log has not used these offsets
		return err
	}
	r.q.logLoss("", 1)
	return r.q.o.Store.AddLosses(ctx, []store.Loss{{Kind: store.LostDeadLetter, Messages: 1}})
}

// remove applies a tombstone to the table, and to the dead letters that are on their way there.
func (r *importRun) remove(ctx context.Context, s span) error {
	first, last := s.first+r.mark.Shift, s.last+r.mark.Shift
	for i := range r.letters {
		if l := &r.letters[i]; l.State == store.LetterListed && first <= l.Position && l.Position <= last {
			l.State, l.Envelope, l.LastError = s.state, nil, ""
		}
	}
	return r.q.o.Store.RemoveDeadLetters(ctx, first, last, s.state)
}

// commit stores the dead letters together with the mark, so that no record is imported twice.
func (r *importRun) commit(ctx context.Context) error {
	ok, err := r.q.o.Store.ImportDeadLetters(ctx, r.stored, r.mark, r.letters)
	if !ok {
		return cmp.Or(err, errOvertaken)
	}
	r.q.grew(r.letters)
	r.stored, r.letters, r.bytes = r.mark, nil, 0
	return nil
}
