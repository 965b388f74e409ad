package store

import (
	"context"
	"errors"
	"time"
)

// ErrMarkMoved is returned for a change of the backlog index that expected another
// mark. Nothing was done.
var ErrMarkMoved = errors.New("store: the mark of the backlog index has moved")

// IndexMark says how far the backlog index covers a partition. Package backlog defines
// its rules. The zero value means that the partition has no index.
type IndexMark struct {
	Partition int
	// Generation starts at 1. It rises when the log is recreated or loses entries.
	Generation int64
	// Resetting reports that rows of the previous generation may remain.
	Resetting bool
	// Position is the last position that the index covers; -1 for none.
	Position int64
	// Checksum identifies the entry at Position, and EntryMS is its time. Both are 0 if
	// they are unknown.
	Checksum, EntryMS int64
	// Origin is the end of the log at the time when the index was created. No [Range.Pointer]
	// lies after it.
	Origin int64
	// Gap is the latest loss of entries whose addresses are unknown.
	Gap IndexGap
	// Grown counts the bytes that the partition has received up to Position, with the broker's overhead. Only
	// differences between its values have a meaning.
	Grown int64
}

// LogReplacement records that an operator has replaced the log on purpose. For each partition, it has the generation
// that the backlog index gets when a gateway finds the new log.
type LogReplacement map[int]int64

// GapReason says why a consumer may have missed messages. The values are stored, and are those of
// aether.v1.HistoryGap.
type GapReason uint8

// The reasons. The index never has a gap with GapLagged, which concerns one slow subscriber.
const (
	GapRetention GapReason = 1
	GapLagged    GapReason = 2
	GapRecreated GapReason = 3
	GapDamaged   GapReason = 4
)

// IndexGap is a range of positions that the indexer could not read.
type IndexGap struct {
	// Reason is 0 if there is no gap.
	Reason GapReason
	// First and Last are included. AtMS is when the indexer found the gap.
	First, Last, AtMS int64
}

// Segment lists consecutive messages of one address.
type Segment struct {
	Address string
	// Workspace is the workspace whose quota counts the address.
	Workspace string
	// First and Last are the positions of the first and the last message.
	First, Last int64
	Messages    int64
	// Data describes each message; package backlog encodes it.
	Data []byte
	// Sizes adds each message's size and workspace, and whether it has a [Copy]. A stored segment may lack it.
	Sizes []byte
	// Listing marks a row of [Listings].
	Listing bool
}

// Pruning replaces a stored segment with the rest of its messages.
type Pruning struct {
	// Stored is as [Backlogs.Backlog] has returned it. Rest may have no messages.
	Stored, Rest Segment
	// Copied are the positions of the removed messages that have copies.
	Copied []int64
}

// Range is a part of the log that may hold messages of an address which no segment
// lists. Both ends are included.
type Range struct {
	First, Last int64
	// Pointer marks a row of the table notes, which predates the index. Its ends are equal. The
	// segments list its messages, unless retention removed them before the index was built.
	Pointer bool
}

// IDRange is a part of the log that may hold a message id. Both ends are included.
type IDRange struct {
	First, Last int64
	// Unknown reports that the index does not list the ids of the part.
	Unknown bool
}

// Backlog is a part of the index of one address, as of one moment.
type Backlog struct {
	Mark IndexMark
	// Range is nil if the address has none.
	Range *Range
	// Segments are ordered by position, and have only First, Last, Data and Sizes.
	Segments []Segment
}

// Backlogs stores the backlog index. The consumed position of an address is its committed
// position or, for a pool, its floor. When that rises, the store removes the segments and the
// range that end at or below it.
type Backlogs interface {
	// IndexMark returns the mark of a partition.
	IndexMark(ctx context.Context, partition int) (IndexMark, error)
	// AdvanceIndex replaces the mark from with to and stores segments, in one
	// transaction. It returns [ErrMarkMoved] unless the stored mark has the generation,
	// position and checksum of from. It omits each segment that is consumed, and returns
	// the addresses of the others. A consumed position counts only in 1..end: a higher
	// one may belong to another log, and a reset stores 0 for none. ids are the
	// concatenated hashes of the message ids between the marks.
	AdvanceIndex(ctx context.Context, from, to IndexMark, segments []Segment, ids []byte, end int64) (stored []string, err error)
	// FindID returns the parts of a partition whose stored ids contain a hash or are unknown, in
	// no order. It omits the parts that were indexed before a time.
	FindID(ctx context.Context, partition int, hash []byte, since time.Time) ([]IDRange, error)
	// TrimIDs removes the ids of the parts that end before the first position of the log.
	TrimIDs(ctx context.Context, partition int, first int64) error
	// Witnesses returns the highest witness of each reader of a partition.
	Witnesses(ctx context.Context, partition int) ([]Witness, error)
	// TrimWitnesses removes the witnesses of each listed reader, up to the listed position.
	TrimWitnesses(ctx context.Context, partition int, upTo []Witness) error
	// ResetIndex removes what refers to the positions from mark.Gap.First on, and then clears
	// Resetting. It drops the partition's witnesses, and its segments, listings, copies and ids there. For the addresses
	// for which owns reports true, it drops the retries there, lowers the committed positions, and
	// stores each pool as lower leaves it. An exclusive address that loses a segment and has no
	// position gets position 0, so that it learns of the gap. ResetIndex works in steps and may be
	// retried. It returns [ErrMarkMoved] unless mark is stored and resetting.
	ResetIndex(ctx context.Context, mark IndexMark, owns func(address string) bool, lower func(pool *PoolState, to int64) error) error
	// Backlog returns the partition's mark, the address's range, and its first limit
	// segments that end after a position.
	Backlog(ctx context.Context, partition int, address string, after int64, limit int) (Backlog, error)
	// ReplayPosition is [Positions.RewindPositions] for one address of an unchanged log. In
	// the same transaction it adds the positions after to to the address's range, up to the old position or the last
	// pruned message. It never raises the position.
	ReplayPosition(ctx context.Context, to Commit, workspace string) error
	// PruneBacklog takes finished messages above the committed position out of the segments of an address, and deletes
	// their copies, in one transaction. upTo has the position of the last one. It returns [ErrFenced] if a newer epoch
	// has begun, and [ErrMarkMoved] if a segment has changed. It may return [ErrOtherLog].
	PruneBacklog(ctx context.Context, upTo Commit, list []Pruning) error
	// PrunedSince reports whether the backlog of one of some addresses may have been pruned at or after a time.
	PrunedSince(ctx context.Context, addresses []string, since time.Time) (bool, error)
	// CountBacklogs returns, by workspace, the number of exclusive addresses that have a
	// segment or a range, and no record in [Sessions].
	CountBacklogs(ctx context.Context) (map[string]int64, error)
	// ExpireBacklogs removes the segments, listings and ranges that were written before a time, and
	// returns their number. The log must hold nothing that old.
	ExpireBacklogs(ctx context.Context, before time.Time) (int64, error)
}
