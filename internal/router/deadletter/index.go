package deadletter

import (
	"cmp"
	"slices"
	"time"
	"unique"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// index holds the tombstones and the dead letters that this gateway has read.
type index struct {
	read   uint64    // every record before this position has been read
	readAt time.Time // when read was the end of the queue; zero after this gateway wrote a tombstone
	// barrierMS is the time of the newest barrier record that has been read. The unread records are younger.
	barrierMS int64
	// last is the newest record that has been read. If the stream lacks it, retention has removed it, or the stream has
	// lost its end or was recreated (delivery rule C2).
	last    stamp
	removed spans
	// letters lists the dead letters without a tombstone from the position completeFrom on, in order.
	letters      []indexed
	completeFrom uint64
	// samples has the oldest of each group of dead letters that a full index has dropped. The size limit removes those
	// groups first, and a sample makes the gateway report that loss.
	samples []indexed
	// former lists the dead letters that the latest tombstones have removed.
	former []indexed
}

// stamp identifies a record.
type stamp struct{ position, origin, seq uint64 }

func stampOf(position uint64, e *aetherv1.MessageEnvelope) stamp {
	return stamp{position, e.GetOrigin(), e.GetOriginSeq()}
}

// indexed is what the index knows of a dead letter.
type indexed struct {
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

// hasRead reports whether any record has been read. The first one may have the position 0.
func (x *index) hasRead() bool { return x.last != stamp{} }

// add indexes the newest dead letter. It changes e. An index with limit dead letters first drops the oldest eighth.
func (x *index) add(position uint64, e *aetherv1.MessageEnvelope, limit int) {
	if len(x.letters) == limit {
		x.samples = append(x.samples, x.letters[0])
		x.letters = slices.Delete(x.letters, 0, limit/8)
		x.completeFrom = x.letters[0].position
	}
	letter := indexed{
		position: position, idHash: hashOfID(e.GetMessageId()), size: uint32(proto.Size(e)),
		workspace: unique.Make(workspaceOf(e)), generation: e.GetWorkspaceEra(),
	}
	record := recordOf(position, e) // without a time, it counts as old
	letter.original, letter.atMS = record.Original, record.At.UnixMilli()
	x.letters = append(x.letters, letter)
}

// search returns how many dead letters of an ordered list precede a position.
func search(letters []indexed, position uint64) int {
	i, _ := slices.BinarySearchFunc(letters, position, func(l indexed, p uint64) int { return cmp.Compare(l.position, p) })
	return i
}

// applyTombstone hides the dead letters of a span, and keeps the last maxFormer hidden ones in former.
func (x *index) applyTombstone(s span, maxFormer int) {
	x.removed.add(s)
	hidden := x.letters[search(x.letters, s.first):search(x.letters, s.last+1)]
	x.former = append(x.former, lastOf(hidden, maxFormer)...)
	x.former = lastOf(x.former, maxFormer)
	x.forget(s.first, s.last+1)
}

// forget drops the dead letters from a position up to end, exclusive.
func (x *index) forget(from, end uint64) {
	x.letters = slices.Delete(x.letters, search(x.letters, from), search(x.letters, end))
	x.samples = slices.Delete(x.samples, search(x.samples, from), search(x.samples, end))
}

// lastOf returns up to n elements from the end of a list.
func lastOf[T any](list []T, n int) []T { return list[max(0, len(list)-n):] }

// deleted reports whether a generation of a workspace is deleted. Its dead letters are gone with it.
func (q *Queue) deleted(workspace string, generation uint32) bool {
	return q.o.Workspaces.Deleted([]byte(workspace), generation)
}

// inDeletedWorkspace is [Queue.deleted] for an indexed dead letter.
func (q *Queue) inDeletedWorkspace(l indexed) bool {
	return q.deleted(l.workspace.Value(), l.generation)
}
