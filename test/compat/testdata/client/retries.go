package main

import (
	"time"

	"github.com/aether-gateway/gateway/client"
)

// durablePool checks that a pool without workers keeps a job, and that a retry counts.
func durablePool(sender *peer) {
	check(worker("x-durable", client.Options{Durable: true}).Close(ctx))
	equal("no consumers", must(sender.Send(ctx, poolAddress("x-durable"), []byte("kept"))).NoConsumers, false)
	w := worker("x-durable", client.Options{})
	w.expect("kept").NackAfter("busy", time.Millisecond)
	m := w.expect("kept")
	equal("attempt", m.Attempt, 2)
	m.Ack()
	check(w.Close(ctx))
}

// writeRetries leaves two retries each for an agent and a durable pool. A fixture opens a
// minute after it was written, when the first is due.
func writeRetries(boss *peer) {
	for address, consumer := range map[string]*peer{
		agentAddress("patient"): agent("patient", client.Options{}),
		poolAddress("nightly"):  worker("nightly", client.Options{Durable: true}),
	} {
		boss.send(address, "due", "due in an hour")
		consumer.expect("due").NackAfter("busy", 55*time.Second)
		consumer.expect("due in an hour").NackAfter("busy", time.Hour)
		time.Sleep(3 * time.Second) // The release forgets a nack if the session ends before the message has its position.
		check(consumer.Close(ctx))
	}
	boss.send(poolAddress("nightly"), "sent to no worker")
}
