// Package router carries messages: from a sender through the send checks into the log, and from the
// log, or live from the sender, to the sessions that read the address.
//
// A [Router] has one partition object for each partition of the log. Each owns a writer and a tail.
// Its lock orders numbering, live delivery, the tail and joining sessions (delivery rules M and S).
// The code that needs this lock is here; the subpackages hold the rest.
//
// The message path does no I/O: it appends to the writer's memory and to mailboxes. The package
// knows neither gRPC streams nor credentials.
package router
