// Package tasksettings has the configuration keys that the parts of the task service read. Package config fills them
// in, and the wiring passes them on whole.
package tasksettings

// Settings has one field for each key, mostly of the same name in the section tasks. A zero selects the default.
type Settings struct {
	// MaxOpen limits the tasks of a workspace that have not ended; default 100,000. Callers and customers with
	// few may exceed it.
	MaxOpen int
	// MaxTreeDepth limits the levels of a tree below its root; default 16.
	MaxTreeDepth int
	// MaxTreeCalls limits the calls of a tree, with the root; default 1,000.
	MaxTreeCalls int
	// MaxSteps limits the steps of a resumable call; default 10,000.
	MaxSteps int
	// HideErrors keeps the errors of handlers from users and end users.
	HideErrors bool
	// FairQueues makes the customers of a pool's tasks take turns.
	FairQueues bool
	// AuditOmitsCompleted is the opposite of the key audit.completed_tasks.
	AuditOmitsCompleted bool
}
