// Package redis implements presence on a Redis that the gateways share.
//
// Lua scripts make every decision about a lease, atomically and by the server's clock. The file
// lua/prelude.lua lists the keys. The scripts and this package call a gateway's process id its
// "boot". A [Presence] runs four goroutines: the heartbeat, which renews all its leases and writes
// pending watermarks and releases; the watch on the fence; the subscriber for notices and changes
// of the [directory]; and the scanner that reloads the directory.
//
// Redis may lose its data, by a restart, a failover or a flush. Each such loss starts a new
// incarnation. The gateways then register their leases again, and Redis grants no new lease during
// a grace period of one TTL (delivery rule L1).
//
// While Redis is unavailable, a gateway's own clock decides when its leases end (L2). A call waits
// at most a second for Redis, and fails at once while the last heartbeat has failed.
package redis
