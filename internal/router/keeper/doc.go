// Package keeper protects unread messages from the size limit of their stream. It copies them to the store before
// the limit removes them, records the losses that still happen, and counts their bytes for the storage quota.
//
// # One message
//
// Suppose that a stream holds 1,000 MB. Its *growth* is the number of bytes that it has ever received. The keeper
// measures time in growth, because growth is what pushes a message out.
//
//  1. Stored. At a growth of 100 MB, a client sends a message to an agent that is offline. The agent's address is the
//     message's *consumer*. The backlog index lists the message's position in a *segment*, which is a row in the store.
//     The message is *unfinished* until the consumer's stored position has passed it, or the consumer has *pruned* it
//     from the segment because an older, open message holds that position back.
//  2. Noted. At 250 MB, a quarter of the limit, the keeper writes the end of the log into the partition's *copy mark*,
//     another row in the store. It copies nothing up to there yet, because most receivers finish their messages soon.
//  3. Due. At 500 MB, a quarter later, the messages up to the noted position are *due*. The keeper runs a *round*: it
//     reads the segments up to that position, and finds that the message is still unfinished.
//  4. Copied. The round reads the message from the log, stores a *copy*, and flags the message in its segment. It then
//     moves the copy mark: the log is now copied up to 250 MB, and the position at 500 MB is noted.
//  5. Removed. At about 1,100 MB, the size limit removes the message from the log. Had the message lacked a copy, the
//     keeper would now record a *loss*. The growth between the latest moment at which a message is due and the earliest
//     at which it is removed is the copier's *margin*: half a stream, less what the broker removes at once.
//  6. Read. The agent connects. Its reader finds the entry gone, and gets the copy from [Partition.Read].
//  7. Deleted. The agent's ack moves its position past the message. The next *sweep* deletes the copy.
//
// # Other ways to be unfinished
//
// A pool is a consumer too, and so is a *forwarder*, which is a route or a trigger. The index knows neither what a
// forwarder matches, nor the messages that an operator's replay has made unread again. A scan of the log therefore writes
// those into *listings*, which have the form of segments. A *list* is a segment or a listing.
//
// A consumer's position passes a retry, and a job that a worker has claimed. Such a message is *outstanding*, and stays
// unfinished until its row is deleted. Each consumer of a message has its own copy, but the quota counts the message once.
//
// # The count
//
// A *count* adds up the unfinished messages of each workspace, up to a moment that is called its *cut*. A send only reads
// the last count, and adds all that the workspace has sent since the cut. That figure is too high by what receivers have
// finished meanwhile, so a gateway counts again when the difference could matter. While copies cannot protect the
// neighbours, the quota counts all messages in the log instead; see [Fallback].
//
// Every gateway counts for itself. The elected gateway copies and sweeps, and another one copies if that falls behind.
//
// # Invariants
//
//   - U1: Whenever a stream has grown by a quarter of its limit, the noted position becomes due. The copy mark passes it
//     only after the index and all forwarders have listed it, the replayed ranges are listed, and all copies are stored.
//   - U2: A list flags a message as copied only after the store has the copy. A round relies on those flags, and not
//     on the copy mark, because a replay or a new consumer can make an old message unfinished.
//   - U3: Messages move from segments to retries and claims, and never back. So a round reads the segments first, and
//     a sweep reads the position first. A message that moves in between is then seen twice, and is never missed.
//   - U4: A loss is recorded once, and before its consumer can pass it.
//   - U5: The quota counts the unfinished messages up to a cut, and every message after it.
//
// # When a message has no copy
//
// The copies for a route or a trigger are deleted about two minutes after the last gateway that has it stops. A changed
// route that lags sees, in the part that the log has removed, only what its earlier definition matched. An event for
// which no consumer waits stays as long as the log has it, and its removal is no loss. Neither is a purge, or the
// expiry of a message.
//
// The messages of an erased user stop counting when their receiver skips them, so an offline receiver must connect
// first. A workflow engine's events and replayed messages count until the older messages are finished too.
package keeper
