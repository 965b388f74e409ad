package store

import (
	"slices"
	"strings"
)

// ByState reports whether the states are the most selective part of a filter. Most tasks are completed, so the index omits them.
func (f *TaskFilter) ByState() bool {
	return len(f.States) > 0 && !slices.Contains(f.States, TaskCompleted) && !f.Launches && len(f.IDs)+len(f.SeenBy)+len(f.ChildrenOf) == 0 &&
		f.Around+f.Owner+f.RootCaller+f.ConversationOwner+f.Creator+f.AssignedTo+f.ParentID+f.RootID+f.Awaits+f.Keyed.Prefix == ""
}

// HasOwnIndex reports whether a filter has a better index than that of its workspace or the primary key.
// That index is ordered by creation, so it does not serve ByID.
func (f *TaskFilter) HasOwnIndex() bool {
	return f.Around != "" || f.RootCaller != "" || f.Keyed.Prefix != "" || f.ByState()
}

// OfOneUser reports whether a filter lists what one user sees, in more than one conversation.
func (f *TaskFilter) OfOneUser() bool {
	return len(f.SeenBy) == 1 && strings.HasPrefix(f.SeenBy[0], "us::") && f.Owner+f.ConversationOwner == ""
}
