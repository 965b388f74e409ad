// Package world runs a whole deployment in one testing/synctest bubble: several gateways with the
// default configuration, their backends, and clients with the Go SDK.
//
// Everything above the drivers is the product's own code. The log and the network are in memory,
// and the store runs the product's SQL on SQLite. Each of them has faults that a test switches.
// Time is virtual, so a test can check a promised time limit exactly:
//
//	synctest.Test(t, func(t *testing.T) {
//		w := world.New(t, world.Options{Gateways: 2})
//		agent := w.Host("agent").MustConnect(client.Options{Identity: client.Agent("w", "echo", "1")}, w.Gateways[0])
//		w.Gateways[0].Kill()
//		...
//	})
//
// The virtual clock advances only while every goroutine waits for a channel, a timer or a
// sync.WaitGroup. A goroutine that waits for a sync.Mutex stops the clock. So a test hangs if the
// product holds a mutex during a call to a slow backend, and the goroutine dump shows that mutex.
// store.Lock is the lock for such calls.
package world
