package store

import (
	"context"
	"time"
)

// TaskParent is the state of a child's parent at the time when the child was read.
type TaskParent struct {
	// Worker is the parent's AssignedTo. An ended parent keeps its last worker.
	Worker     string
	DeadlineAt time.Time
	// Ended is also true if the parent is Missing.
	Ended, Missing bool
}

// IsChild reports whether a call belongs to its parent. A plain link makes no child.
func (t *Task) IsChild() bool { return t.Link == LinkChild || t.Link == LinkDetached }

// Trees holds the queries for the lifetimes of calls. Its methods are safe to retry.
type Trees interface {
	// ExpiringCalls returns up to limit open calls whose DeadlineAt is not after a time, earliest first.
	ExpiringCalls(ctx context.Context, by time.Time, limit int) ([]Task, error)
	// EndedParents examines up to limit open children that are not detached, and whose ParentID follows
	// after. It returns those of their parents that have ended or are missing. next continues the
	// search, and is empty at its end.
	EndedParents(ctx context.Context, after string, limit int) (parents []string, next string, err error)
	// CountChildren counts the calls of a tree without its root, up to most.
	CountChildren(ctx context.Context, tree string, most int) (int, error)
	// DeleteTasks deletes tasks in any state. It ignores unknown ids.
	DeleteTasks(ctx context.Context, ids []string) error
}
