package store

import "context"

// Limits of a call's journal.
const (
	// MaxCallSteps bounds its successful steps unless the write has a limit of its own.
	MaxCallSteps = 1000
	// MaxJournalBytes bounds its records together with its failed steps.
	MaxJournalBytes = 256 << 20
	// MaxStagedBytes bounds the parts of one write, and MaxStagedParts their number.
	MaxStagedBytes = 72 << 20
	MaxStagedParts = 4096
)

// JournalRecord is one write of a call's ordered journal. The store does not look into its data.
type JournalRecord struct {
	// Seq counts from 1, without holes. That of a staged part is the part's number, from 0.
	Seq          int64
	Digest, Data []byte
	// Showing names the question that takes a reply after this record, or is empty.
	Showing string
	// Diverged marks a record for [CallJournals.DivergedRecords]. Reads do not set it.
	Diverged bool
	// Joined is nil unless the record has read events. Reads do not set it.
	Joined *Joined
	// Steps and Bytes are the sums of [JournalWrite.Growth] up to this record. The store sets them.
	Steps, Bytes int64
}

// Size returns what a record adds to the storage of its workspace.
func (r *JournalRecord) Size() int64 {
	return int64(3*TaskEventOverhead + len(r.Showing) + len(r.Data))
}

// JournalWrite appends a record, together with steps, output and changes of the state: all or nothing.
type JournalWrite struct {
	// Call is the revision that permits the write. Written is as in [TaskWrite].
	Call    *Task
	Written int64
	Record  JournalRecord
	// Steps have different names. Each replaces a failure, but no success.
	Steps []CallStep
	// MaxSteps bounds the call's successful steps; 0 means [MaxCallSteps].
	MaxSteps int64
	State    []StateWrite
	// Output are numbered events. They count as those of [TaskEvents.AppendTaskEvents], and not in Size.
	Output []TaskEvent
	// Staged makes the write delete the call's staged parts.
	Staged bool
	// Update is a plain update of that revision in the same transaction, or nil. It has its own result.
	Update *TaskWrite
	// Alone is as in [TaskWrite]. Unless it is alone, a write with State is done only if the call has used its
	// state in this turn, and that stays far below its limits.
	Alone bool

	// Done is false if the call has another revision or fewer events, if the record or the output is not the next,
	// or if it exceeds a limit of the journal. An earlier try of the same write may then have stored it.
	Done bool
	// Err is the rejection of this write alone, such as [ErrSaveAlone].
	Err error
}

// Growth returns what the write counts against MaxSteps and [MaxJournalBytes].
func (w *JournalWrite) Growth() (steps, bytes int64) {
	bytes = w.Record.Size()
	for i := range w.Steps {
		if w.Steps[i].Failed {
			bytes += w.Steps[i].Size()
		} else {
			steps++
		}
	}
	return steps, bytes
}

// Size returns at least what the write adds to the storage of its workspace.
func (w *JournalWrite) Size() int64 {
	size := w.Record.Size()
	for i := range w.Steps {
		size += w.Steps[i].Size()
	}
	for i := range w.State {
		size += w.State[i].Size()
	}
	return size
}

// CallJournals stores the ordered journals of calls. They are deleted with the events of their call.
type CallJournals interface {
	// WriteJournals stores the writes of different calls in one transaction. It locks the rows of the calls,
	// and rewrites only those with an Update. The error is [ErrFull] if the state would exceed its limits.
	WriteJournals(ctx context.Context, writes []*JournalWrite) error
	// LastJournalRecord returns the last record up to a seq, without its data, or else the zero record.
	LastJournalRecord(ctx context.Context, id string, upTo int64) (JournalRecord, error)
	// JournalRecords returns the records that follow one: the next, and further ones up to maxBytes.
	JournalRecords(ctx context.Context, id string, after JournalRecord, maxBytes int64) ([]JournalRecord, error)
	// DivergedRecords returns the seqs of the last records with a divergence, newest first.
	DivergedRecords(ctx context.Context, id string, limit int) ([]int64, error)
	// JournalHeads returns the first 64 bytes of the first record and of those with a divergence, in order and by call.
	JournalHeads(ctx context.Context, ids []string) (map[string][][]byte, error)
	// StageJournalPart stores a part of a write, and deletes the parts of other writes. It reports false if
	// the call has another revision. The error is [ErrFull] beyond [MaxStagedBytes].
	StageJournalPart(ctx context.Context, call *Task, part JournalRecord) (bool, error)
	// StagedJournalParts returns the data of the parts with a digest, in order.
	StagedJournalParts(ctx context.Context, id string, digest []byte) ([][]byte, error)
}
