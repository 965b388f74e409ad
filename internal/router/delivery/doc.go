// Package delivery holds a session's state between the log and its stream.
//
// A [Mailbox] queues the session's encoded frames in lanes, and keeps a ledger of the
// deliveries that are not done. An [Inbox] tracks the session's position in one durable
// address, and a [Cursor] is its subscription to a shared one. The router fills the mailbox
// and asks the inboxes for watermarks. The session's pump empties the mailbox.
//
// A message is delivered either live, before the log has stored it, or from the log. A live
// delivery gets its position later, when the tail reads it. Comments cite the delivery rules
// of package router by number, such as S5.
//
// The package knows nothing of gRPC, brokers or SQL.
package delivery
