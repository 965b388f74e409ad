// Package pool distributes the jobs of a `tb` address among competing workers, on one
// gateway or several.
//
// The store holds the state of each pool. Every job at or below the pool's floor is
// claimed by one gateway, is a stored retry, or is done. A gateway reads the log above
// the floor into a bounded queue. In a round, which is one store transaction, it
// records the outcomes of its claims and claims as many jobs as its workers have room
// for. It delivers a job only after the claim is committed. Gateways agree by notices
// which of them tries first (bid.go). A round that knows the stored state is one statement (swap.go).
//
// One goroutine runs each pool that has workers or claims on this gateway. The package
// reads the log and writes dead letters through [Log]; it does not know sessions.
//
// Each pool with local workers has one goroutine, and one more in the process evicts dead gateways.
//
// # Invariants
//
// Comments cite these delivery rules by number.
//   - T1: A gateway claims only as many jobs as its workers can take.
//   - T2: Claims are in the store. A live gateway requeues those of a dead one.
//   - T3: A job that a worker nacks or abandons goes to another worker, on any gateway.
package pool
