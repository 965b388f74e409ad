package store

import "context"

// UsageKind is a kind of data that counts against a workspace's storage quota.
type UsageKind string

// The kinds in the store.
const (
	// UsageTasks are tasks and calls, each with its [Task.Size].
	UsageTasks UsageKind = "tasks"
	// UsageTaskEvents are output, inputs and status events. The count omits up to [TaskOverhead]
	// bytes and the last status event of each task that is not running; the task's size covers them.
	// It includes the search index, with each entry's [CallWords.Size].
	UsageTaskEvents UsageKind = "task_events"
	// UsageKeys are keys, sets, counters and checkpoints, each with its [KVCharge], and the state of
	// calls, with each write's [StateEntry.Size].
	UsageKeys UsageKind = "keys"
	// UsageCards are cards, each with its [Card.Size].
	UsageCards UsageKind = "cards"
	// UsageGrants are grants, each with its [Grant.Size]. A grant counts for its first workspace.
	UsageGrants UsageKind = "grants"
	// UsageFiles are files, each with its [File.Charge], from the announcement of the upload.
	UsageFiles UsageKind = "files"
	// UsageDeadLetters are the listed dead letters, each with its [DeadLetter.Size].
	UsageDeadLetters UsageKind = "dead_letters"
)

// WorkspaceUsage is a workspace's bytes by kind.
type WorkspaceUsage map[UsageKind]int64

// Total returns the bytes of all kinds.
func (u WorkspaceUsage) Total() (bytes int64) {
	for _, n := range u {
		bytes += n
	}
	return bytes
}

// Usage reads the bytes that workspaces have in the store. The transaction of each write
// updates the counts, so the cost of a read does not depend on the stored bytes.
type Usage interface {
	// UsageOf returns the usage of one workspace. It omits kinds without bytes.
	UsageOf(ctx context.Context, workspace string) (WorkspaceUsage, error)
	// AllUsage returns the usage of all workspaces that have bytes.
	AllUsage(ctx context.Context) (map[string]WorkspaceUsage, error)
}

// The schema's triggers compute the same sizes as the functions below.

// TaskOverhead is the size of a task without content.
const TaskOverhead = 1024

// Size returns the bytes that a task counts for. The reason counts twice, because the last status
// event repeats it.
func (t *Task) Size() int64 {
	return int64(TaskOverhead + len(t.Payload) + len(t.Spec.Encode()) + len(t.Type) + len(t.ContextID) + len(t.CorrelationID) +
		len(t.IdempotencyKey) + len(t.Wait.Encode()) + 2*len(t.Reason))
}

// Size returns the bytes that a card counts for.
func (c *Card) Size() int64 { return int64(256 + len(c.Summary) + len(c.Document)) }

// Size returns the bytes that a grant counts for.
func (g *Grant) Size() int64 { return int64(512 + len(g.Terms)) }

// KVCharge returns the bytes that a key counts for, from the size of the key and its value.
func KVCharge(size int64) int64 { return (size + KVStep - 1) / KVStep * KVStep }
