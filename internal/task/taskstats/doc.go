// Package taskstats counts the tasks and calls of one gateway, for its metrics and the console. It does no I/O.
package taskstats
