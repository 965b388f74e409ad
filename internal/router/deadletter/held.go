package deadletter

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"
	"unique"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxHeld bounds the dead letters that a gateway indexes, at 48 bytes each. Beyond it the oldest
// are still listed from the oldest on, but are not counted.
const maxHeld = 1 << 20

// maxFormer bounds the replayed and purged dead letters that a gateway indexes.
const maxFormer = 1 << 18

// How long a count waits for the first record of the queue, and for each further one.
const (
	firstRecordWait = 200 * time.Millisecond
	nextRecordWait  = 25 * time.Millisecond
)

// held is what the index knows of a dead letter that has no tombstone.
type held struct {
	position, original uint64
	idHash             uint64
	atMS               int64 // when it became a dead letter
	workspace          unique.Handle[string]
	generation, size   uint32
}

// workspaceOf returns the workspace that a message belongs to: that of its address, or else its sender's.
func workspaceOf(e *aetherv1.MessageEnvelope) string {
	to, _ := address.Parse(e.GetTopic()) // the zero address has no workspace
	return cmp.Or(to.Workspace(), e.GetWorkspace())
}

// hold indexes the newest dead letter. It changes e.
func (x *index) hold(position uint64, e *aetherv1.MessageEnvelope) {
	if len(x.held) == maxHeld {
		x.held = slices.Delete(x.held, 0, maxHeld/8)
		x.heldFrom = x.held[0].position
	}
	h := held{position: position, workspace: unique.Make(workspaceOf(e)), generation: e.GetWorkspaceEra(), size: uint32(proto.Size(e))}
	h.idHash = hashOfID(e.GetMessageId())
	h.atMS, _ = strconv.ParseInt(e.GetMetadata()[metaAt], 10, 64) // without a time, it counts as old
	h.original = recordOf(position, e).Original
	x.held = append(x.held, h)
}

// search returns how many held dead letters precede a position.
func (x *index) search(position uint64) int {
	i, _ := slices.BinarySearchFunc(x.held, position, func(h held, p uint64) int { return cmp.Compare(h.position, p) })
	return i
}

// remember adds the held dead letters of a tombstone to the former ones.
func (x *index) remember(s span) {
	if i, j := x.search(s.first), x.search(s.last+1); i < j {
		x.former = append(x.former, x.held[max(i, j-maxFormer):j]...)
		x.former = x.former[max(0, len(x.former)-maxFormer):]
	}
}

// release forgets the dead letters from a position up to end, exclusive.
func (x *index) release(from, end uint64) {
	if i, j := x.search(from), x.search(end); i < j {
		x.held = slices.Delete(x.held, i, j)
	}
}

// deleted reports whether a generation of a workspace is deleted. Its dead letters are gone with it.
func (q *Queue) deleted(workspace string, generation uint32) bool {
	return workspace != "" && q.o.Workspaces.Deleted([]byte(workspace), generation)
}

// candidate reports whether a held dead letter may match a filter.
func (q *Queue) candidate(h held, f *Filter) bool {
	return (f.Original == nil || h.original == *f.Original) && !q.deleted(h.workspace.Value(), h.generation)
}

// Count returns the number of dead letters that [Queue.List] returns without a filter. Every scrape of
// the metrics counts, so Count writes a barrier record only if the queue has changed.
func (q *Queue) Count(ctx context.Context) (n int, err error) {
	err = q.eachHeld(ctx, func(held) { n++ })
	return n, err
}

// Bytes returns the size of the dead letters that [Queue.Count] counts, by workspace.
func (q *Queue) Bytes(ctx context.Context) (map[string]int64, error) {
	bytes := map[string]int64{}
	if !q.exists() {
		return bytes, nil
	}
	err := q.eachHeld(ctx, func(h held) { bytes[h.workspace.Value()] += int64(h.size) })
	delete(bytes, "")
	return bytes, err
}

// eachHeld updates the index and calls visit for each dead letter, unless it fails.
func (q *Queue) eachHeld(ctx context.Context, visit func(held)) error {
	done, err := q.admit(ctx)
	if err != nil {
		return err
	}
	defer done()
	changed, err := q.changed(ctx)
	if err == nil && changed {
		err = q.refresh(ctx)
	}
	if err != nil {
		return err
	}
	if len(q.index.held) > 0 {
		first, err := q.o.Driver.First(ctx, q.o.Partition)
		if err != nil {
			return err
		}
		q.releaseRemoved(uint64(streams.At(first.Offset, 0)))
	}
	for _, h := range q.index.held {
		if q.candidate(h, &Filter{}) {
			visit(h)
		}
	}
	return nil
}

// changed reports whether the queue has records other than barriers that the index lacks. It writes
// nothing, so it cannot find the end of the queue: it may miss a record that a slow log delivers
// late, and the next call then finds it.
func (q *Queue) changed(ctx context.Context) (bool, error) {
	last, from := q.index.last, q.index.last.position // a barrier record, or 0
	// The consumer passes on each barrier. It closes news at any other record, and if last is gone.
	barriers, news, found, checked := make(chan stamp, 1), make(chan struct{}), false, q.index.read == 0
	c, err := q.o.Driver.OpenConsumer(ctx, q.o.Partition, streams.From(streams.Position(from).Offset()), func(e streams.Entry) {
		for it := streams.Open(e.Data); !found && it.Next(); {
			position := uint64(streams.At(e.Offset, it.Index()))
			var m aetherv1.MessageEnvelope
			if position < from || proto.Unmarshal(it.Bytes(), &m) != nil {
				continue
			}
			at := stampOf(position, &m)
			if found, checked = len(m.GetMetadata()) > 0 || !checked && at != last, true; found { // a barrier record has no metadata
				close(news)
				return
			}
			select {
			case <-barriers:
			default:
			}
			barriers <- at
		}
	})
	if err != nil {
		return false, err
	}
	defer func() { _ = c.Close() }()
	idle := time.NewTimer(firstRecordWait)
	defer idle.Stop()
	for vanished := from > 0; ; {
		select {
		case q.index.last = <-barriers:
			q.index.read, vanished = q.index.last.position, false
			idle.Reset(nextRecordWait)
		case <-news:
			return true, nil
		case <-idle.C:
			return vanished, nil // without its barrier, the stream may have been recreated
		case <-c.Done():
			return false, streams.ErrClosed
		case <-ctx.Done():
			return false, ctx.Err()
		}
	}
}
