package writer

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxWitnesses bounds the calls, and the children, that a gateway remembers. It forgets the oldest.
const maxWitnesses = 1 << 15

// witness is what this gateway has stored of a resumable call. The zero value proves nothing.
type witness struct {
	rev       int64
	state     store.TaskState
	changedAt time.Time
	// seq is the last event, and written the number of events that the worker has appended in the turn.
	turn, seq, written int64
	// detached are the detached children of the turn. The size of a tree bounds them.
	detached []string
	// record is the turn's last record of the ordered journal. changedState reports that one had state.
	record       int64
	changedState bool
	// readState reports that the turn has read the state.
	readState bool
}

// isAheadOf reports whether the database has lost the witnessed revision. The witness must have been taken
// before the task was read. A task that has changed since the loss has continued without this gateway.
func (w *witness) isAheadOf(t *store.Task) bool {
	return !t.ChangedAt.After(w.changedAt) && (t.Rev < w.rev || t.Rev == w.rev && t.State != w.state)
}

// enter moves the witness to a turn, and reports false if that is an earlier one.
func (w *witness) enter(turn int64) bool {
	if turn > w.turn {
		w.turn, w.written, w.detached = turn, 0, nil
		w.record, w.changedState, w.readState = 0, false, false
	}
	return turn == w.turn
}

// callTurn names one turn of a call.
type callTurn struct {
	id   string
	turn int64
}

// witnesses remembers this gateway's recent writes of resumable calls. No other lock is taken under its own.
type witnesses struct {
	mu      sync.Mutex
	calls   fifo.Map[string, witness]
	parents fifo.Map[string, callTurn] // by child
}

func (ws *witnesses) init() {
	ws.calls, ws.parents = fifo.New[string, witness](maxWitnesses), fifo.New[string, callTurn](maxWitnesses)
}

func (ws *witnesses) of(id string) witness {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w, _ := ws.calls.Get(id)
	return w
}

func (ws *witnesses) change(id string, change func(*witness)) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w, _ := ws.calls.Get(id)
	change(&w)
	ws.calls.Put(id, w)
}

// noteWrite records a stored change. Concurrent changes may arrive in any order.
func (ws *witnesses) noteWrite(write *store.TaskWrite) {
	t := &write.Task
	if !t.Replay.Resumable {
		return
	}
	ws.change(t.ID, func(w *witness) {
		if t.ChangedAt.After(w.changedAt) && (t.Rev <= w.rev || t.State != store.TaskRunning) {
			// A later write with no higher revision follows a loss, and a call that does not run has ended its turn.
			// In both cases the counts must go, because another turn may get the same number after a loss.
			*w = witness{}
		}
		if t.Rev <= w.rev {
			return
		}
		w.enter(t.Turn)
		w.rev, w.state, w.changedAt = t.Rev, t.State, t.ChangedAt
		if n := len(write.Events); n > 0 {
			w.seq = max(w.seq, write.Events[n-1].Seq)
		}
	})
}

// NoteOutput records that a turn has a number of stored events, and that the call's last event is seq.
func (s *Service) NoteOutput(id string, turn, written, seq int64) {
	s.witnesses.change(id, func(w *witness) {
		if w.enter(turn) {
			w.written, w.seq = max(w.written, written), max(w.seq, seq)
		}
	})
}

// NoteRecord records that a turn has written a record of its call's journal.
func (s *Service) NoteRecord(id string, turn, seq int64, changedState bool) {
	s.witnesses.change(id, func(w *witness) {
		if w.enter(turn) {
			w.record, w.changedState = max(w.record, seq), w.changedState || changedState
		}
	})
}

// NoteStateRead records that a turn has read its call's state.
func (s *Service) NoteStateRead(id string, turn int64) {
	s.witnesses.change(id, func(w *witness) {
		if w.enter(turn) {
			w.readState = true
		}
	})
}

// UsedState reports whether a turn has read or changed its call's state through this gateway.
func (s *Service) UsedState(r TurnRequest) bool {
	known := s.witnesses.of(r.GetTaskId())
	return uint64(known.turn) == r.GetTurn() && (known.readState || known.changedState)
}

// NoteChild records a linked call that the current turn of its parent has made or found.
func (s *Service) NoteChild(parent, child *store.Task) {
	if child.Link == "" || parent == nil || !parent.Replay.Required {
		return
	}
	ws, at := &s.witnesses, callTurn{parent.ID, parent.Turn}
	ws.change(parent.ID, func(w *witness) {
		if !w.enter(at.turn) {
			return
		}
		known, _ := ws.parents.Get(child.ID)
		ws.parents.Put(child.ID, at)
		if known != at && child.Link == store.LinkDetached {
			w.detached = append(w.detached, child.ID)
		}
	})
}

func (ws *witnesses) parentOf(child string) (callTurn, bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.parents.Get(child)
}

// forget drops the witness of a call, unless it is that of a later turn.
func (ws *witnesses) forget(at callTurn) {
	ws.change(at.id, func(w *witness) {
		if w.turn <= at.turn {
			*w = witness{}
		}
	})
}
