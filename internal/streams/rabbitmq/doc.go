// Package rabbitmq is the [streams.Driver] for RabbitMQ Streams 3.10 and newer. A partition is one
// stream, and an entry is one AMQP 1.0 message with one data section. Package streams builds the
// entries, reconnects and resends.
//
// # Connections
//
// Each producer and consumer has its own two connections: one for data, and one on which the client
// library locates the stream. Nothing is pooled, because a hanging connection must not delay
// others, and the broker's cost per connection grows with the entities on it. A producer or
// consumer that loses its connection closes its Done channel.
//
// A login is the broker's most expensive operation. Opening a producer or consumer takes three,
// including the check that the broker is reachable, so [onAnyEndpoint] limits how many open at once.
//
// With one URL, every connection goes to that address, whatever the broker advertises. This suits a
// container's mapped port, a proxy, or a load balancer in front of a cluster. It does not suit a
// single node of a cluster, because the streams on other nodes cannot be opened.
//
// Several URLs are the nodes of one cluster. Producers connect to the stream's leader and consumers
// to a replica, at the addresses that the nodes advertise (stream.advertised_host and
// stream.advertised_port). [Open] checks that the leaders are reachable there.
//
// # Faults
//
// The driver detects a dead broker at once, and a hanging or unreachable one within seconds, by
// heartbeats. A producer also ends if its entries stay unconfirmed. Some calls of the library have
// no deadline, so [call] runs each in a goroutine and abandons it when the context ends. It closes
// a late result, and bounds the number of hanging calls.
//
// The library checks for the broker's heartbeats at their own interval, without any tolerance. In an
// overloaded process it may therefore close an idle connection that is sound. Its owner then opens a
// new one.
//
// One leak cannot be fixed outside the library. If a connection ends between two messages of its
// login, a window of about a millisecond, the goroutine that logs in waits forever. It holds about
// 30 KB and none of the driver's resources.
//
// # Streams
//
// Open declares the streams with the configured retention. The stream protocol cannot change the
// retention of an existing stream, so Open uses the stream as it is and logs the policy command that
// would. The driver never deletes stored data.
//
// # Unused features
//
// The driver stores no offsets at the broker. It does not use single active consumers, filters,
// sub-entry batching, compression, or statistics, which hang on 3.10. It does not resend: a
// rejected entry ends the producer, and the writer opens a new one and resends in order.
package rabbitmq
