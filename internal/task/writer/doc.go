// Package writer changes stored tasks. No other package runs the state machine.
//
// [Service.Update] reads a task, has package machine decide on an input, asks [Options.Permit], and stores the
// result if the task's revision is unchanged (change.go). Of two concurrent changes, on any gateways, one wins
// and the other is decided again. [Options.RunEffects] follows each write. The writes of calls share
// transactions (save.go). Only the bulk writes of heartbeats and of notified revisions bypass the machine.
//
// A change that must share another package's transaction takes the same steps one by one: [Service.Decide],
// [Service.PrepareWrite] and [Service.AfterWrite].
//
// The package also remembers its recent writes (witness.go), so that it can continue a call after a database
// failover has lost some of them (lost.go).
package writer
