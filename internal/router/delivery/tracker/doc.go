// Package tracker counts the acks and nacks of tracked sends until each is acknowledged,
// rejected or timed out.
//
// The owner registers a send with a deadline. It then either sets the outcome itself
// ([Tracker.Decide]) or fixes the set of members that vote ([Tracker.Elect]). In mode [First],
// the first ack or nack decides. In mode [All], every member must ack. The package knows
// nothing of messages, addresses or gateways. It has no clock; the owner calls
// [Tracker.Advance].
package tracker
