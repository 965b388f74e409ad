package tables

import (
	"encoding/binary"
	"reflect"

	"github.com/aether-gateway/gateway/internal/store"
)

// Most calls begin with the same two statuses, and then text. A row of the kind "opening" is a pack that also
// replaces these statuses. Its data begins with their times: Unix milliseconds in 64 bits, big-endian.

const (
	kindOpening     store.TaskEventKind = "opening"
	openingStatuses                     = 2
	openingHead                         = 8 * openingStatuses
)

// openingStatus returns the usual event at an index of a task's history.
func openingStatus(id string, i int, at int64) store.TaskEvent {
	seq, state := int64(i+1), [openingStatuses]store.TaskState{store.TaskQueued, store.TaskRunning}[i]
	return store.TaskEvent{TaskID: id, Seq: seq, Attempt: 1, Kind: store.EventStatus, Name: string(state), At: timeOf(at), Bytes: seq * store.TaskEventOverhead}
}

// opens reports whether rows begin with exactly the usual statuses.
func opens(rows []store.TaskEvent) bool {
	for i, e := range rows[:min(len(rows), openingStatuses)] {
		if len(e.Data) > 0 {
			return false
		}
		if e.Data = nil; !reflect.DeepEqual(e, openingStatus(e.TaskID, i, millis(e.At))) {
			return false
		}
	}
	return len(rows) >= openingStatuses
}

// runLength returns the number of leading rows that one row can replace, which is at least 1.
func runLength(rows []store.TaskEvent) int {
	if opens(rows) {
		if n := packable(rows[openingStatuses:]); n > 0 {
			return openingStatuses + n
		}
	}
	return max(packable(rows), 1)
}

// packedRow returns the row that replaces a run.
func packedRow(run []store.TaskEvent) store.TaskEvent {
	row := run[len(run)-1]
	if opens(run) {
		var times []byte
		for i := range openingStatuses {
			times = binary.BigEndian.AppendUint64(times, uint64(millis(run[i].At)))
		}
		row.Kind, row.Data = kindOpening, append(times, pack(run[openingStatuses:])...)
	} else if len(run) > 1 {
		row.Kind, row.Data = kindPack, pack(run)
	}
	return row
}

func isPacked(row store.TaskEvent) bool { return row.Kind == kindPack || row.Kind == kindOpening }

// eventsOf returns the events of a row of any kind.
func eventsOf(row store.TaskEvent) (events []store.TaskEvent, err error) {
	switch {
	case !isPacked(row):
		return []store.TaskEvent{row}, nil
	case row.Kind == kindPack:
		return unpack(row)
	case len(row.Data) < openingHead:
		return nil, errPack
	}
	for i := range openingStatuses {
		events = append(events, openingStatus(row.TaskID, i, int64(binary.BigEndian.Uint64(row.Data[8*i:]))))
	}
	row.Data = row.Data[openingHead:]
	pieces, err := unpack(row)
	return append(events, pieces...), err
}
