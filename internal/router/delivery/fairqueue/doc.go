// Package fairqueue is a queue that is fair to its senders. It has one FIFO bucket per sender, and
// drains them by deficit round-robin over bytes. A sender that floods delays the others by at most
// one round.
//
// A queue is bounded in bytes. A message that does not fit evicts the oldest ones, and the queue
// counts the reader's loss. The package knows neither filters nor frames.
package fairqueue
