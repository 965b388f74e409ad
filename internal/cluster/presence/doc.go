// Package presence tracks which identities are connected, and on which gateway. It ensures that
// only one session at a time acts under an identity (delivery rules L1 to L5).
//
// A session takes a [Lease] on its names with [Registry.Claim]. The lease's epoch is a fencing
// token, which the store checks. A gateway renews all its leases with one heartbeat. If the
// heartbeats fail, its [Fence] trips and the leases are lost, before other gateways may take them.
// A client that reconnects names its old session in the claim. The old session's [Handler] then
// stops it and hands over its watermark.
//
// The [Directory] caches the holders of all names (C7). [Notices] carry small messages between
// gateways, and [Counters] hold their shared rate limits.
//
// Names, watermarks and notices are opaque to the package. Package local implements it for one
// process, and package redis for gateways that share a Redis.
//
// # Invariants
//
// This package and package session keep these delivery rules together. Comments cite them by number.
//   - L1: Epochs rise, also after Redis loses its data.
//   - L2: A gateway without a heartbeat stops acting before the others consider it dead.
//   - L3: After five seconds, only one holder of an identity has an effect.
//   - L4: A resuming session gets its predecessor's position.
//   - L5: A resuming session has a new id. The old id is valid until its first frame.
//   - L6: The unread messages of an ended session can launch its agent.
package presence
