// Package presencetest is the conformance suite for implementations of [presence.Gateway] and
// [presence.Counters].
package presencetest
