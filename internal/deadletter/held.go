package deadletter

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"unique"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/streams"
)

// maxHeld bounds the dead letters that a gateway indexes, at 32 bytes each. Beyond it the oldest
// are still listed from the oldest on, but are not counted.
const maxHeld = 1 << 20

// held is what the index knows of a dead letter that has no tombstone.
type held struct {
	position, original uint64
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
	h.original = recordOf(position, e).Original
	x.held = append(x.held, h)
}

// search returns how many held dead letters precede a position.
func (x *index) search(position uint64) int {
	i, _ := slices.BinarySearchFunc(x.held, position, func(h held, p uint64) int { return cmp.Compare(h.position, p) })
	return i
}

// release forgets the dead letters from a position up to end, exclusive.
func (x *index) release(from, end uint64) {
	if i, j := x.search(from), x.search(end); i < j {
		x.held = slices.Delete(x.held, i, j)
	}
}

// deleted reports whether a generation of a workspace is deleted. Its dead letters are gone with it.
func (l *Log) deleted(workspace string, generation uint32) bool {
	return workspace != "" && l.o.Workspaces.Deleted([]byte(workspace), generation)
}

// candidate reports whether a held dead letter may match a filter.
func (l *Log) candidate(h held, f *Filter) bool {
	return (f.Original == nil || h.original == *f.Original) && !l.deleted(h.workspace.Value(), h.generation)
}

// Count returns the number of dead letters that [Log.List] returns without a filter. It writes a
// barrier record only if the queue has changed since its last call.
func (l *Log) Count(ctx context.Context) (n int, err error) {
	done, err := l.admit(ctx)
	if err != nil {
		return 0, err
	}
	defer done()
	if !l.unchanged() {
		w, err := l.watch(ctx)
		if err != nil {
			return 0, err
		}
		if err := l.refresh(ctx); err != nil {
			w.changed.Store(true)
			return 0, err
		}
	}
	if len(l.index.held) > 0 {
		first, err := l.o.Driver.First(ctx, l.o.Partition)
		if err != nil {
			return 0, err
		}
		l.index.release(0, uint64(streams.At(first.Offset, 0))) // retention
	}
	for _, h := range l.index.held {
		if l.candidate(h, &Filter{}) {
			n++
		}
	}
	return n, nil
}

// watcher notices new dead letters and tombstones.
type watcher struct {
	streams.Consumer
	changed atomic.Bool
}

// unchanged reports whether the queue is known to have only barrier records since the last watch.
func (l *Log) unchanged() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.watcher == nil {
		return false
	}
	select {
	case <-l.watcher.Done():
		return false
	default:
		return !l.watcher.changed.Load()
	}
}

// watch replaces the watcher with one that begins at the end of the queue.
func (l *Log) watch(ctx context.Context) (*watcher, error) {
	w := &watcher{}
	c, err := l.o.Driver.OpenConsumer(ctx, l.o.Partition, streams.Next(), func(e streams.Entry) {
		for it := streams.Open(e.Data); !w.changed.Load() && it.Next(); {
			var m aetherv1.MessageEnvelope
			if proto.Unmarshal(it.Bytes(), &m) == nil && len(m.GetMetadata()) > 0 { // a barrier record has none
				w.changed.Store(true)
			}
		}
	})
	if err != nil {
		return nil, err
	}
	w.Consumer = c
	l.mu.Lock()
	unused := w
	if l.closed {
		err = streams.ErrClosed
	} else {
		unused, l.watcher = l.watcher, w
	}
	l.mu.Unlock()
	if unused != nil {
		_ = unused.Close()
	}
	return w, err
}
