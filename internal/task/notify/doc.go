// Package notify publishes the changes of tasks: notices to creators and workers, progress reports to
// subscribers, and completion events to workflow engines. It never changes a task's state.
//
// A notice to a creator counts only when the log has confirmed it. The package buffers the confirmed revisions,
// stores them once a second, and repeats the other notices (notice.go). It repeats a notice to a worker from
// memory (stop.go). A progress report may be lost, because the next one replaces it (progress.go).
//
// The messages about a task's end (completion.go) have an outbox in the store, because a retry of the task
// overwrites its end (outbox.go).
package notify
