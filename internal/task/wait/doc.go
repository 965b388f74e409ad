// Package wait suspends a task until a reply, a follow-up, a callback or the end of another task resumes it.
//
// No process keeps a waiting task in memory. The package stores what a task waits for before it stores the
// wait, and checks the wait again afterwards, so it misses nothing that arrives in between (wait.go). A child's
// question passes up to the root's caller, and the reply passes down again (childquestion.go).
package wait
