// Package address parses and builds addresses, the `prefix::segment::…` names to which clients
// send messages.
//
// The gateway parses an address once, on arrival, into the comparable value [Address].
// Identities, rule patterns and route sources also use `::`, but have their own parsers. This
// package does no I/O, and knows neither who may send where (package acl) nor where an address
// is stored.
//
// An address has 1–256 Unicode code points. Each segment is 1–128 bytes of valid UTF-8. It
// contains no white space (Unicode property White_Space), control characters (category Cc),
// `*`, `#`, `>` or `::`, and does not begin or end with a colon. Addresses compare byte for
// byte, without case folding or normalisation. `metric::*` is the only address with a
// wildcard.
package address
