// Package router carries messages: from a sender through the send checks into the log, and from the
// log, or live from the sender, to the sessions that read the address.
//
// A [Router] has one partition object for each partition of the log. Each owns a writer and a tail.
// Its lock orders numbering, live delivery, the tail and joining sessions (delivery rules M and S).
// The code that needs this lock is here; the subpackages hold the rest.
//
// The message path does no I/O: it appends to the writer's memory and to mailboxes. The package
// knows neither gRPC streams nor credentials.
//
// # Files
//
// Retries and replies are in this package too, because they move an inbox's watermark or run in the tail under
// that lock. A file's prefix names its job:
//   - send: checks, queues for sends that must wait, throttling, receipts and republishing. A throttled send
//     blocks its address for that sender until the client resumes it. Routes and the replay of dead letters
//     publish through a [Republisher], which makes the same checks.
//   - partition: the lock, the tail, confirmations, barrier records, and the hook for the backlog index.
//   - subscribe: a session's inboxes, from their start to their end. A nack stores a retry, or after the last
//     attempt a dead letter, and then the watermark passes the message. For a request, the tail copies the first
//     matching reply to a lane outside the window; after a reconnect, a goroutine searches the log instead.
//   - catchup: reading the caches, the log and the copies for sessions that are behind.
//   - pool: the log as package pool sees it.
//   - upkeep: the periodic jobs, the expiry of rows, and the padding that lets a quiet stream expire.
//   - recovery: a log that was recreated, lost its end, or has another placement.
//   - deadletter, launch, keeper and inspector: the hooks for dead letters, launches, unfinished messages and operator queries.
//
// # Locks and goroutines
//
// partition.mu is never locked over I/O. The locks of a mailbox, the writer and a pool reader come after it; never
// take a partition's lock while holding one of them. The locks of a pool's events, an inbox's retries, the backlog
// index and tracked sends come last. Callbacks for confirmations run on the log driver's goroutine, and must not
// block.
//
// Each partition has the writer's flusher and janitor, the tail, the indexer, and readers while sessions catch up.
// The router has its own runner for commits and barriers, because it stops after the gateway's other periodic
// jobs. A message to a connected receiver costs no goroutine, no timer, and no round trip beyond the log's.
//
// # Invariants
//
// Comments cite these by number, as in "delivery rule C3". A barrier record is one that a gateway writes and reads
// back to find the end of the log. The mark is the position up to which the store has a partition's backlog index.
//   - P1: Each process publishes under a producer name that was never used before. Only the padding of
//     streams shares one name, so that the broker discards a second one.
//   - P2: One goroutine numbers and sends entries. After a break it resends all unconfirmed entries, in order.
//   - P3: A gateway recognises its own envelopes by origin and sequence number.
//   - P4: A send is stored, not stored, or unknown. The sends in flight behind a failed one fail too.
//   - P5: Nothing more is stored for a session that has lost its lease.
//   - P6: A repeated message id makes one message, on any gateway.
//   - M1: A gateway finds the end of the log by writing a barrier record and reading up to it.
//   - M2: A new session's sends are delivered live, and their ids checked, only after the tail has passed the
//     session's start.
//   - M3: There is no live delivery while the tail is down.
//   - S1: A session catches up and then joins the tail, without a gap or an overlap.
//   - S2: Live messages wait for older ones that are still in flight through the log.
//   - S3: For a message that was delivered live, the tail only supplies the position.
//   - S4: Order holds per sender and address.
//   - S5: The committed position never passes a message of the receiver that is not done.
//   - S6: The number of acks beyond an open message is bounded.
//   - S7: An ending session commits before it releases its lease.
//   - S8: A nacked message becomes a stored retry, and a dead letter after its last attempt.
//   - S9: A session that recovers gets each broadcast after its bookmark, or a gap. A bookmark passes only the
//     frames that the pump has written.
//   - S10: A finished message that the position cannot pass leaves the backlog index, and loses its copy.
//   - S11: A message that only a user's grace has admitted reaches her window only while she is a member of a
//     workspace that it awaits. The window's other messages pass it.
//   - C1: Positions are in the store, only rise, and are fenced by the epoch.
//   - C2: A log that was recreated or lost its end is reported as a gap, also to receivers that were offline.
//   - C3: The stored index lists every unfinished message up to its mark. Both change in one transaction.
//   - C4: A receiver without a position starts at its first indexed message, or at the end of the log.
//   - C5: A receiver reads the entries that the index lists, and those that it does not cover yet.
//   - C6: A segment of the index is deleted when its messages are done. A message that retention has removed
//     comes from its copy (package keeper), or is reported as a gap.
//   - C7: A presence directory of unknown age counts every remote identity as offline.
//   - C8: All sessions that catch up in a partition share two readers. One more picks the entries of all sparse
//     backlogs.
//   - C9: A gateway with a different address placement does not start.
//   - C10: A position passes a retry only in a transaction that also stores the retry.
//   - C11: A position counts only in the log that it was read from. The store keeps a witness of that log, and a
//     loss voids every position after it.
//   - C12: A position does not pass a gap, and a pool keeps its notice pending, until the notice has reached a
//     client.
//   - A: In AUTO mode, the client's behaviour decides which messages are done; see docs/guarantees.md.
//   - R1: The outcome of a tracked send counts the receivers of all gateways, and follows the confirmation.
package router
