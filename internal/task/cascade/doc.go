// Package cascade ends the calls that no request names: those whose parent has ended, whose deadline has
// passed, whose budget is spent, or whose user was removed or erased.
//
// Each of these ends reaches the call's descendants. Timers and background work only make it prompt: periodic
// jobs finish what a dead gateway has begun, and a failed erasure can be repeated. The package also checks the
// call rules and the budgets when a call begins (permitcall.go).
package cascade
