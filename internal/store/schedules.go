package store

import "context"

// Schedule is the stored form of a schedule. Its Name is unique for its Owner in its Workspace.
type Schedule struct {
	// These never change. Owner has the form of a [Task.Owner].
	ID, Workspace, Owner, Name string
	// ContextID is that of its calls, or empty.
	ContextID string
	// Version changes with each definition. A file that [Files.LinkFile] links to it stays while it is current.
	Version string
	// DueMS is when a gateway next has to look at it, in Unix milliseconds; 0 means never.
	DueMS int64
	// Document is all else, as a JSON object of package schedule.
	Document string
}

// ScheduleFilter selects schedules. Zero fields select all.
type ScheduleFilter struct {
	ID, Workspace, Owner, Name, ContextID, Version string
	// AfterID is the last id of the previous page.
	AfterID string
	// DueByMS selects those that are due at that time, and orders them by DueMS instead of by ID.
	DueByMS int64
}

// Schedules stores schedules. The deletion of a workspace removes its schedules.
type Schedules interface {
	// Schedules returns up to limit schedules.
	Schedules(ctx context.Context, f ScheduleFilter, limit int) ([]Schedule, error)
	// CountSchedules returns their number.
	CountSchedules(ctx context.Context, f ScheduleFilter) (int, error)
	// SaveSchedule stores a schedule if its stored Document is still the given one. An empty one stands for a
	// new name. It reports whether the store now has the schedule's own Document.
	SaveSchedule(ctx context.Context, s Schedule, ifDocument string) (saved bool, err error)
	// DeleteSchedules removes schedules and returns their number. The zero filter removes none.
	DeleteSchedules(ctx context.Context, f ScheduleFilter) (int64, error)
}
