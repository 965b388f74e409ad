// Package limits enforces rate limits and session limits. Rates are in messages and bytes per
// second, and apply to an identity, to its source (the credential or user), and to a workspace.
// Session limits apply to a source and to a workspace.
//
// A session calls [Limiter.Open] once, and [Account.Take] for each send. Take decides from token
// buckets in memory and never waits. The caller turns the [Verdict] into an error.
//
// With several gateways, each one gets a share of every rate. A round is one exchange with
// [presence.Counters], in which a background goroutine reports the usage and demand of active
// buckets (round.go). The response has the tokens that all gateways have left, and the demand of
// the other gateways. The limiter computes its new share from the demands (share.go), and moves its
// tokens towards that share of the tokens left. While the counters are unavailable, each gateway
// keeps its last share.
package limits
