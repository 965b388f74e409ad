package audit

import (
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The [Operate] actions that move a receiver's position. Their target is the address. Their
// details hold the positions, so that a status lookup can find out who skipped a message.
const (
	MailSkip   = "mail skip"
	MailPurge  = "mail purge"
	MailReplay = "mail replay"
)

// Stored records contain these formats, so they must not change.
const (
	skippedFormat  = "positions %d to %d were passed over"
	replayedFormat = "from position %d on it comes again"
)

// PassedOver returns the detail of [MailSkip] and [MailPurge].
func PassedOver(first, last uint64) string { return fmt.Sprintf(skippedFormat, first, last) }

// ReplayedFrom returns the detail of [MailReplay].
func ReplayedFrom(position uint64) string { return fmt.Sprintf(replayedFormat, position) }

// parseSkipped is the inverse of PassedOver.
func parseSkipped(detail string) (first, last uint64, ok bool) {
	n, _ := fmt.Sscanf(detail, skippedFormat, &first, &last)
	return first, last, n == 2 && PassedOver(first, last) == detail
}

func parseReplayed(detail string) (position uint64, ok bool) {
	n, _ := fmt.Sscanf(detail, replayedFormat, &position)
	return position, n == 1 && ReplayedFrom(position) == detail
}

const (
	movesPage = 500
	// maxMovePages limits how far back a search reads.
	maxMovePages = 4
)

// Moves searches the audit log for position moves. It is safe for concurrent use.
type Moves struct{ Store store.Audit }

// PassedOver returns the operator who skipped a message, and when. ok is false if no record
// shows a skip, or if a later replay covers the message. The search reads the newest 2,000
// operator records since the send. The last second is not recorded yet.
func (m Moves) PassedOver(ctx context.Context, address string, position uint64, sent time.Time) (by string, at time.Time, ok bool, err error) {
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
			case MailSkip, MailPurge:
				if first, last, ok := parseSkipped(x.Detail); ok && first <= position && position <= last {
					return x.Actor, x.At, true, nil
				}
			case MailReplay:
				if first, ok := parseReplayed(x.Detail); ok && first <= position {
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
