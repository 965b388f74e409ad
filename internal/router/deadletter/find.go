package deadletter

import (
	"context"
	"hash/maphash"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxFound bounds the records that [Queue.Find] reads for one message id, which many senders may use. It reads the newest.
const maxFound = 16

var idSeed = maphash.MakeSeed()

func hashOfID(messageID string) uint64 { return maphash.String(idSeed, messageID) }

// Find returns the dead letters of the messages with an id, newest first. It includes those that were replayed or
// purged, but not those of triggers. stale is as in [Filter]. After an error, some may be missing.
func (q *Queue) Find(ctx context.Context, messageID string, stale time.Duration) ([]Record, error) {
	if !q.exists() {
		return nil, nil
	}
	end, done, err := q.begin(ctx, stale)
	if err != nil {
		return nil, err
	}
	defer done()
	var list []Record
	for _, position := range slices.Backward(q.positionsOf(messageID)) {
		var record Record
		err := q.read(ctx, position, end, func(at uint64, e *aetherv1.MessageEnvelope) bool {
			if at == position { // otherwise retention has removed it
				record = recordOf(at, e)
			}
			return false
		})
		if err != nil {
			return list, err
		}
		if record.Message.GetMessageId() == messageID && record.Reason != Trigger {
			list = append(list, record)
		}
	}
	return list, nil
}

// positionsOf returns the last maxFound indexed positions that may have a message id, in order.
func (q *Queue) positionsOf(messageID string) (positions []uint64) {
	wanted := hashOfID(messageID)
	for _, letters := range [][]indexed{q.index.former, q.index.letters} {
		for _, l := range letters {
			if l.idHash == wanted && !q.inDeletedWorkspace(l) {
				positions = append(positions, l.position)
			}
		}
	}
	slices.Sort(positions)
	return lastOf(positions, maxFound)
}
