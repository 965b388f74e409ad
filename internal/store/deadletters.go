package store

import (
	"context"
	"errors"
	"time"
)

// ErrImporting rejects new dead letters while the import may still need their positions. The call has changed nothing.
var ErrImporting = errors.New("store: the import of the dead letters is not complete")

// LetterState says what has become of a dead letter. The values are stored.
type LetterState string

// The states of a dead letter. One that is not listed has neither its envelope nor its last error.
const (
	LetterListed   LetterState = ""
	LetterReplayed LetterState = "replayed"
	LetterPurged   LetterState = "purged"
	// LetterErased is the state of a row that keeps nothing about its message's sender or receiver.
	LetterErased LetterState = "erased"
)

const (
	// MinDeadLetterSize is the least that a listed dead letter counts for, in bytes.
	MinDeadLetterSize = 1024
	// DeadLetterPageBytes bounds the sizes in a page of dead letters. A page holds at least one.
	DeadLetterPageBytes = 4 << 20
)

// DeadLetter is a message that the gateway has stopped delivering.
type DeadLetter struct {
	// Position identifies it. A later dead letter has a higher one.
	Position uint64
	State    LetterState
	// Workspace and Era are the generation of the workspace that it belongs to. Workspace may be empty.
	Workspace string
	Era       uint32

	// These repeat parts of the envelope, which a replay or a purge drops. SentMS is the message's time.
	MessageID, Topic, Source string
	SentMS                   int64
	// Original is the message's position in its partition.
	Original uint64

	Reason, FailedBy, LastError string
	Attempts                    int
	// DeadMS is when it became a dead letter.
	DeadMS int64
	// Envelope is the whole message as the log has stored it.
	Envelope []byte

	// Digest distinguishes the listed dead letters of the messages with one id. Reads omit it.
	Digest int64
	// Sender and Receiver are the ids under which a [RevokedErased] erases it, or empty. Reads omit them.
	Sender, Receiver string
}

// Size returns the bytes that a dead letter counts for.
func (l *DeadLetter) Size() int64 {
	if l.State != LetterListed {
		return 0
	}
	return int64(max(len(l.Envelope)+len(l.LastError), MinDeadLetterSize))
}

// DeadLetterFilter selects dead letters. The zero value selects all.
type DeadLetterFilter struct {
	// Address is the exact address.
	Address string
	// Prefix and Source are the beginnings of the address and of the sender's address.
	Prefix, Source string
	Reason         string
	// ErrorContains is a part of the last error, in any case.
	ErrorContains string
	// Since is the earliest time of dead-lettering.
	Since time.Time
	// MessageID is the only field that an index serves.
	MessageID string
	// Original, if set, is the message's position in its own partition.
	Original *uint64
}

// DeadLetterQuery asks for a page of dead letters.
type DeadLetterQuery struct {
	DeadLetterFilter
	// From and To are the lowest and the highest position. They may have any value.
	From, To uint64
	// Newest reverses the order, which is that of the positions.
	Newest bool
	// Limit must be positive.
	Limit int
	// Removed includes the dead letters that were replayed or purged.
	Removed bool
	// Brief omits the envelopes, and lifts [DeadLetterPageBytes].
	Brief bool
}

// DeadLetterPage is the result of a [DeadLetterQuery].
type DeadLetterPage struct {
	Letters []DeadLetter
	// If More is set, Next is the position of the first dead letter that did not fit.
	More bool
	Next uint64
}

// DeadLetterSpan describes the listed dead letters in a range: their number, and their lowest and highest position.
type DeadLetterSpan struct {
	Count       int
	First, Last uint64
}

// DeadLetterCount adds up the listed dead letters of one generation of a workspace.
type DeadLetterCount struct {
	Workspace      string
	Era            uint32
	Letters, Bytes int64
}

// DeadLetterMark says how far the stream in which release 1.0.0 keeps its dead letters has been imported.
// Its positions are those of the stream. The zero value is the mark before the first import.
type DeadLetterMark struct {
	// First is where the stream began at the last import. The records before Below have been imported.
	First, Below uint64
	// Shift is added to a position of the stream to give that of its dead letter. It rises when the stream loses its
	// end or is recreated, because the stream then uses its positions again.
	Shift uint64
	// Checksum identifies the last imported entry, and ReadMS is when the import of that entry began.
	Checksum, ReadMS int64
	// Complete is set once no gateway adds dead letters to the stream. The mark then never changes.
	Complete bool
}

// DeadLetters stores the dead letters. Its methods are safe to retry. A removal works in batches, so a part of it may
// have happened after an error.
type DeadLetters interface {
	// DeadLetterMark returns the progress of the import.
	DeadLetterMark(ctx context.Context) (DeadLetterMark, error)
	// ImportDeadLetters replaces the mark from by the mark to, and stores dead letters at their positions, which lie
	// between the two. Each replaces an earlier listed one with its id and digest. If the mark is not from, it changes
	// nothing and reports false. Like AddDeadLetters, it erases those that a [RevokedErased] covers.
	ImportDeadLetters(ctx context.Context, from, to DeadLetterMark, list []DeadLetter) (ok bool, err error)
	// AddDeadLetters stores listed dead letters at new positions, in order and regardless of any quota. It skips one
	// whose id and digest are those of a listed one. It returns [ErrImporting] unless the mark is complete.
	AddDeadLetters(ctx context.Context, list []DeadLetter) error
	// DeadLetters returns a page of dead letters.
	DeadLetters(ctx context.Context, q DeadLetterQuery) (DeadLetterPage, error)
	// DeadLetterSpan describes the listed dead letters from one position to another, inclusive.
	DeadLetterSpan(ctx context.Context, from, to uint64) (DeadLetterSpan, error)
	// DeadLetterCounts returns a count for each generation that has had a dead letter since it was last deleted.
	DeadLetterCounts(ctx context.Context) ([]DeadLetterCount, error)
	// RemoveDeadLetters gives [LetterReplayed] or [LetterPurged] to the listed dead letters from one position to another, inclusive.
	RemoveDeadLetters(ctx context.Context, from, to uint64, state LetterState) error
	// EraseDeadLetters gives [LetterErased] to the dead letters that a [RevokedErased] covers. It returns the positions of
	// some rows with that state, and none only if there are none.
	EraseDeadLetters(ctx context.Context) ([]uint64, error)
	// ForgetDeadLetters deletes the rows at some positions.
	ForgetDeadLetters(ctx context.Context, positions []uint64) error
	// DeleteDeadLettersOf deletes the rows of a workspace's generations up to era.
	DeleteDeadLettersOf(ctx context.Context, workspace string, era uint32) error
	// ExpireDeadLetters deletes the rows that were stored before a time. Of those that are not listed, it keeps only
	// the keepRemoved with the highest positions.
	ExpireDeadLetters(ctx context.Context, before time.Time, keepRemoved int) error
	// TrimDeadLetters deletes the oldest listed dead letters of a workspace, until the others count for at most some
	// bytes. It records them as a [LostDeadLetter], and returns their number.
	TrimDeadLetters(ctx context.Context, workspace string, bytes int64) (int64, error)
	// RequireFinal is [Store.RequireFinal].
	RequireFinal(ctx context.Context, version int64, feature string) error
}
