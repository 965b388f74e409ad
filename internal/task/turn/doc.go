// Package turn serves the operations on a task, and all that a worker reads and writes while it runs one.
//
// Each assignment of a call is a turn (assignment.go). The worker claims the call, appends output (output.go),
// stores steps and state (order.go, step.go, conversationstate.go), and ends the turn with a result or a wait
// (operate.go). Each request names its turn, so a former worker cannot write.
package turn
