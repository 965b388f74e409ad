// Package backlog is the backlog index: for each exclusive address and each pool, the
// positions of its unconsumed messages in the log.
//
// The log is the source of truth, and an [Index] is derived from one partition of it. The
// store has the index up to a mark. Each gateway keeps the rest, up to its tail, in memory.
// A few seconds later one gateway stores that part, without the messages that were consumed
// meanwhile. It moves the mark in the same transaction, and only if the mark is the one that
// it read, so gateways need no lease. If the mark lies before the part in memory, for example
// after the store was restored, the indexer reads the difference from the log.
//
// The invariant: each message above its address's consumed position and not above the mark
// is in a segment, in the address's range, or in the mark's gap.
//
// The mark carries a checksum of its entry, and every write of a position above it stores a
// witness, which does the same. If the log lacks one of these entries, it was recreated or lost its
// end. The indexer then begins a new generation: it lowers the positions that refer to the lost
// part, and records a gap.
//
// A rewind and a reset are the two halves of that. A rewind concerns one gateway: it voids the
// positions that the gateway has in memory. A reset concerns the store: it begins the new generation
// for all gateways.
//
// The transaction that moves the mark also stores a hash of each message id, so that a search by id
// reads only the parts of the log that may hold it.
//
// The package delivers nothing and is not on the path of a send.
package backlog
