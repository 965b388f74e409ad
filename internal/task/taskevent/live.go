package taskevent

import (
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// maxPiece bounds the text of a piece, and maxUnstored that of a task's pieces between two appends.
	// Further pieces are dropped, so their text reaches readers when it is stored.
	maxPiece    = 16 << 10
	maxUnstored = 256 << 10
)

// piece is an [aetherv1.LivePiece] that has passed the checks. It is read-only.
type piece struct {
	Turn, Event, Offset, Previous uint64
	Name                          string
	Text                          []byte
	Attempt                       int32
	AtMS                          int64
	// After is the task's last seq, as far as the worker's gateway knew.
	After int64
}

func (p *piece) size() int { return store.TaskEventOverhead + len(p.Name) + len(p.Text) }

// Show passes text that is not stored yet to the live readers on all gateways. It drops a piece that
// [Service.Append] might reject, and leaves the error to that request. It does not block.
func (s *Service) Show(session string, pieces []*aetherv1.LivePiece, maxPayload int) {
	out := s.newOutbox()
	for _, r := range pieces[:min(len(pieces), maxBatch)] {
		if p := s.admit(session, r, maxPayload); p != nil {
			s.hub.show(r.GetTaskId(), p)
			out.addPiece(r.GetTaskId(), p)
		}
	}
	out.send()
}

// admit returns nil unless a session owns a piece's turn, and the piece is valid and within the limits.
func (s *Service) admit(session string, r *aetherv1.LivePiece, maxPayload int) *piece {
	size := len(r.GetText())
	if size == 0 || size > min(maxPiece, maxPayload) || r.GetOffset() > uint64(maxPayload-size) || badLabel(r.GetName()) || !utf8.Valid(r.GetText()) {
		return nil
	}
	t, h := s.tails.find(r.GetTaskId())
	if !h.ownedBy(session, r.GetTurn()) || r.GetEvent() <= writtenIn(&h.last, r.GetTurn()) {
		return nil
	}
	p := &piece{
		Turn: r.GetTurn(), Event: r.GetEvent(), Offset: r.GetOffset(), Previous: r.GetPreviousBytes(), Name: r.GetName(), Text: r.GetText(),
		Attempt: h.task.Attempt, AtMS: s.o.Now().UnixMilli(), After: h.last.Seq,
	}
	unstored := t.unstored.Add(int64(p.size()))
	if unstored > maxUnstored || fits(h.last.Bytes+unstored-h.task.Replay.Repeated) != nil || !s.o.HasRoom(h.task.Workspace, unstored) {
		return nil
	}
	return p
}

// writtenIn returns the number of a turn's events up to and including last.
func writtenIn(last *store.TaskEvent, turn uint64) uint64 {
	if uint64(last.Turn) != turn {
		return 0
	}
	return uint64(last.Written)
}

// show queues a piece for a task's live subscriptions.
func (h *hub) show(id string, p *piece) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if e := h.expected[id]; e != nil && e.pieces.bytes+p.size() <= maxCarried {
		e.pieces.add(p)
	}
	for x := range h.tasks[id] {
		if x.live != nil {
			x.pieces.add(p)
			h.enqueue(x)
		}
	}
}

// maxQueuedBytes bounds a pieceQueue, which drops further pieces.
const maxQueuedBytes = 64 << 10

// pieceQueue holds pieces in the order of their arrival.
type pieceQueue struct {
	list  []*piece
	bytes int
}

func (q *pieceQueue) add(pieces ...*piece) {
	for _, p := range pieces {
		if q.bytes+p.size() <= maxQueuedBytes {
			q.list, q.bytes = append(q.list, p), q.bytes+p.size()
		}
	}
}

func (q *pieceQueue) take() []*piece {
	list := q.list
	*q = pieceQueue{}
	return list
}
