package audit

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The [Operate] actions that move a receiver's position. Their target is the address. Their
// detail is a [Move], so that a status lookup can find out who skipped a message.
const (
	MailSkip   = "mail skip"
	MailPurge  = "mail purge"
	MailReplay = "mail replay"
	PoolDelete = "pools delete"
)

// Move is the range of positions that an action skipped or replays. Its record holds it as JSON in
// the detail.
type Move struct {
	First uint64 `json:"first_position"`
	// Last is the last skipped position. A replay has none.
	Last uint64 `json:"last_position,omitzero"`
}

// Detail returns the move as an [Event.Detail].
func (m Move) Detail() string {
	text, _ := json.Marshal(m) // numbers always encode
	return string(text)
}

// moveIn returns the move in a record's detail. A stored detail is JSON, or one of two sentences.
func moveIn(detail string) (m Move, ok bool) {
	if json.Unmarshal([]byte(detail), &m) == nil {
		return m, true
	}
	_, err := fmt.Sscanf(detail, "positions %d to %d were passed over", &m.First, &m.Last)
	if err != nil {
		_, err = fmt.Sscanf(detail, "from position %d on it comes again", &m.First)
	}
	return m, err == nil
}

const (
	movesPage = 500
	// maxMovePages limits how far back a search reads.
	maxMovePages = 4
)

// Moves searches the audit log for position moves. It is safe for concurrent use.
type Moves struct{ Store store.Audit }

// Skipped returns the operator who skipped a message, and when. ok is false if no record
// shows a skip, or if a later replay covers the message. The search reads the newest 2,000
// operator records since the send. The recorder may not have stored those of the last second.
func (m Moves) Skipped(ctx context.Context, address string, position uint64, sent time.Time) (by string, at time.Time, ok bool, err error) {
	f := store.AuditFilter{Kind: string(Operate), Since: sent.Add(-time.Minute)} // allow for clock skew
	for range maxMovePages {
		list, err := m.Store.AuditRecords(ctx, f, movesPage)
		if err != nil {
			return "", at, false, err
		}
		for i := range list {
			x := &list[i]
			if x.Target != address || x.Outcome != OK {
				continue
			}
			switch x.Action {
			case MailSkip, MailPurge, PoolDelete:
				if move, ok := moveIn(x.Detail); ok && move.First <= position && position <= move.Last {
					return x.Actor, x.At, true, nil
				}
			case MailReplay:
				if move, ok := moveIn(x.Detail); ok && move.First <= position {
					return "", at, false, nil
				}
			}
		}
		if len(list) < movesPage {
			break
		}
		f.Before = &list[len(list)-1].AuditKey
	}
	return "", at, false, nil
}
