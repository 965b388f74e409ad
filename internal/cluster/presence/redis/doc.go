// Package redis keeps leases in a Redis that gateways share.
//
// Redis may lose its data. Holders then register again, and no new lease is granted until they have
// had time to (delivery rule L1). While Redis is unavailable, only the gateway's own clock decides
// what it may do (L2). No call waits for Redis longer than a second, and none is made while the
// last heartbeat has failed.
package redis
