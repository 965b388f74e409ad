package store

import "errors"

// ErrOtherLog is returned for a change whose positions belong to an earlier generation of the log.
// Nothing was done.
var ErrOtherLog = errors.New("store: the positions belong to a log that was recreated or has lost its end")

// LogRef names the log to which positions belong (delivery rule C11). The store rejects positions of
// a generation before that of the partition's [IndexMark]. With all others it stores the witness, in
// the same transaction. The zero value names no log, and is not checked.
type LogRef struct {
	Partition  int
	Generation int64
	Witness
}

// Witness is an entry at or after the positions that a reader of the log has stored. A log that
// lacks the entry is not the one that the positions belong to.
type Witness struct {
	// Reader is a random number that stands for one unbroken reading of the log. Its highest
	// witness therefore implies its others.
	Reader int64
	// Position is the end of the entry, and Checksum identifies it.
	Position, Checksum int64
	// Base is the reader's verified mark. Positions up to it stay valid if the entry is lost.
	Base int64
}
