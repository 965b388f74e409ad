// Package limits enforces rate limits and session limits. Rates are in messages and bytes per
// second, and apply to an identity, to its source (the credential or user), and to a workspace.
// Session limits apply to a source and to a workspace.
//
// A session calls [Limiter.Open] once, and [Account.Take] for each send. Take decides from token
// buckets in memory and never waits. The caller turns the [Verdict] into an error.
//
// With several gateways, each one gets a share of every rate. In a round, a background goroutine
// reports the usage and demand of active buckets to [presence.Counters]. The response has the
// tokens left and the demand of the other gateways, from which the limiter computes its new share.
// While the counters are unavailable, each gateway keeps its last share.
package limits
