// Package operator reads, retries, cancels and erases any task, for the operator service.
//
// It checks no caller's permissions, so its own caller must have authenticated an operator.
package operator
