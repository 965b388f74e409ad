// Package streams is the log: a few partitions, each of which stores the messages of many addresses
// in order. [Placement] maps an address to its partition.
//
// A partition stores entries. An [Entry] holds 1 to [MaxEnvelopes] envelopes, and a [Position]
// identifies one envelope. A [Driver] stores the entries, in RabbitMQ Streams or in SQLite. Drivers
// never reconnect or resend; [Writer] and [Tail] do.
//
// [Writer.Append] adds an envelope to a pending batch. The writer's flusher goroutine gives each
// batch a publishing id and sends it as one entry. The batch stays in memory until the driver
// confirms it, and the writer then reports each envelope's [Outcome]. After a reconnect the flusher
// resends all unconfirmed entries, and the log discards duplicates by their id. The janitor
// goroutine reports envelopes that time out.
//
// A [Tail] follows the end of a partition and passes each entry to its handler once. After a
// reconnect it rereads its last entries, to detect a log that has lost data.
//
// The package treats envelopes as opaque bytes.
package streams
