package store

import (
	"context"
	"sync/atomic"
)

// EventsAndPermissionsSchema is the schema version for which triggers, exclusive calls, agent-scoped ids,
// auth.user_agents, call rules and budgets wait. Release 0.5.0 respects none of them, and cannot use the database
// once this version is final.
const EventsAndPermissionsSchema = 46

// ReportsSchema is the schema version for which report timeouts wait. Release 0.6.0 would take the deadline of
// one for the end of a grace window.
const ReportsSchema = 49

// SuccessorsSchema is the schema version for which reassignments wait. Release 0.6.0 would ask the former approver again.
const SuccessorsSchema = 51

// ViewersSchema is the schema version for which a task's viewer, its option notify and the storage of private reports
// wait. Release 0.7.0 would publish the reports of a viewed task, end a task without its message, and leave
// a private report out of an erasure.
const ViewersSchema = 54

// CopiesSchema is the schema version for which the copies of messages wait. Release 0.8.0 would skip a message that
// exists only as a copy, and leave it out of an erasure.
const CopiesSchema = 56

// DelaysSchema is the schema version for which delayed tasks wait, and the own tasks that outlive their process. Release
// 0.8.0 would let a worker claim a delayed task early, and would fail the attempt of an own task that waits for an exit.
const DelaysSchema = 59

// RolesSchema is the schema version for which the rules for roles wait. Release 0.8.0 would skip such a rule, and so
// open its agent to all users.
const RolesSchema = 56

// HostsSchema is the schema version for which hosted implementations wait. Release 0.8.0 would give their launches to
// any orchestrator that announces the profile.
const HostsSchema = 62

// StableSchema is the first schema version that release 0.9.0 lacks. A feature of release 1.0 waits for it if 0.9.0 would
// undo the feature, or not enforce it.
const StableSchema = 63

// SharedKeysSchema is the schema version for which [Task.SharedKey] waits. Release 0.9.0 would send no notices to
// [Task.OtherCreators], and would not free the key of a failed task.
const SharedKeysSchema = 67

// FinalSchema remembers which schema version is known to be final. The zero value knows none. It is safe for
// concurrent use.
type FinalSchema struct{ version atomic.Int64 }

// Has reports whether a version is known to be final. It does not block.
func (f *FinalSchema) Has(version int64) bool { return f.version.Load() >= version }

// Require calls check, which is [Store.RequireFinal], unless the version is known to be final.
func (f *FinalSchema) Require(ctx context.Context, check func(context.Context, int64, string) error, version int64, feature string) error {
	if f.Has(version) {
		return nil
	}
	err := check(ctx, version, feature)
	for known := f.version.Load(); err == nil && known < version; known = f.version.Load() {
		f.version.CompareAndSwap(known, version)
	}
	return err
}
