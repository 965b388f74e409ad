// Package keeper looks after unfinished messages. It copies them to the store before the size limit of their stream
// removes them, records the losses that still happen, and counts their bytes for the storage quota.
//
// A message is unfinished while one of these lists it above its consumer's position: a segment of the backlog index,
// or a listing, which a scan makes of a replayed range or of a lagging route or trigger (a forwarder). It is also
// unfinished while it is a retry or a claimed job (outstanding). Each of those has its own copy, but the message counts once.
//
// The package is not on the path of a send, which only reads the last count. Every gateway counts for itself, and only
// if the result could matter. The elected gateway copies and deletes, and another one copies if that falls behind.
//
// # Invariants
//
//   - U1: Whenever a stream has grown by a quarter of its limit, the position that was noted the last time becomes due.
//     The copy mark passes it only after the index and all forwarders have listed it, the replayed ranges are listed,
//     and all copies are stored.
//   - U2: A segment marks a message as copied only after the store has the copy. A round relies on those marks, and not
//     on the copy mark, because a replay or a new consumer can make an old message unfinished.
//   - U3: Messages move from segments to retries and claims, and never back. So a round reads the segments first, and
//     a deletion reads the position first.
//   - U4: A loss is recorded once, and before its consumer can pass it.
//   - U5: The quota counts the unfinished messages up to a cut, and every message after it.
package keeper
