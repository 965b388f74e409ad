package tables

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/store"
)

// DB runs statements on one engine. It may run fn again from the start after a lost connection,
// so fn must not keep state from an earlier run. what names the operation in the error, which
// wraps the driver's.
type DB interface {
	// Read runs fn outside a transaction.
	Read(ctx context.Context, what string, fn func(Reader) error) error
	// Write runs fn, which must run one statement. It returns nil when the statement is
	// durable.
	Write(ctx context.Context, what string, fn func(Writer) error) error
	// Transact runs fn in one transaction, and returns nil when that is durable. An error of fn
	// rolls it back.
	Transact(ctx context.Context, what string, fn func(Writer) error) error
}

// Scan reads the columns of the current row.
type Scan func(dest ...any) error

// Reader runs read-only statements.
type Reader interface {
	// Query calls row for each result row.
	Query(query string, args []any, row func(Scan) error) error
	// Bulk runs a statement for n rows. Each argument is either a column (a []string, []int64
	// or [][]byte of length n) or one value for all rows. If row is not nil, Bulk calls it for
	// each result row. If row is nil, which only a [Writer] allows, Bulk returns the number of
	// changed rows.
	Bulk(b *Bulk, n int, row func(Scan) error, args ...any) (int64, error)
}

// Writer runs statements that may change rows.
type Writer interface {
	Reader
	// Exec returns how many rows the statement changed.
	Exec(query string, args ...any) (int64, error)
	// Pipeline runs bulk statements in order, in one transaction and one round trip.
	// It is the one statement of [DB.Write]. The statements find their rows by key.
	Pipeline(steps ...Step) error
	// Changed signals the subject's followers if and when the transaction commits. It is valid
	// only in [DB.Transact].
	Changed(subject store.Subject) error
}

// Bulk is a statement for many rows, in two variants with the same parameters. SQLite runs Row
// for each row, and PostgreSQL runs Rows once.
type Bulk struct {
	// Row takes the values of one row.
	Row string
	// Rows takes each column as an array, so that its text does not depend on the number of
	// rows.
	Rows string
	// Echo marks a write whose Rows returns the first value of each row that it changed, which is a text.
	// Row has no "returning", for which SQLite would create a temporary table.
	Echo bool
	// Ordered marks a statement of a pipeline whose look-ups select their index by its order. Without
	// statistics, PostgreSQL would otherwise sort all tasks of the workspace, whose index is smaller.
	Ordered bool
}

// Records is the only argument of a [Bulk] that has many columns: the values of each row, which are
// strings, integers or bytes. For PostgreSQL it is an array of one of [RecordTypes].
type Records [][]any

// RecordTypes names the composite types of the PostgreSQL schema.
var RecordTypes = []string{"task_insert_v5", "task_update_v4"}

// Step is the arguments of [Reader.Bulk]. A step without rows is skipped.
type Step struct {
	Bulk *Bulk
	N    int
	Row  func(Scan) error
	Args []any
}

// ByRow calls run with the arguments of [Bulk.Row] for each of n rows, and adds up its results.
// SQLite would need arrays as JSON, which is not faster.
func ByRow(n int, args []any, run func(values []any) (int64, error)) (int64, error) {
	var total int64
	values := make([]any, len(args))
	for i := range n {
		for k, arg := range args {
			switch column := arg.(type) {
			case []string:
				values[k] = column[i]
			case []int64:
				values[k] = column[i]
			case [][]byte:
				values[k] = column[i]
			case Records:
				values = column[i]
			default:
				values[k] = arg
			}
		}
		changed, err := run(values)
		if err != nil {
			return 0, err
		}
		total += changed
	}
	return total, nil
}

// Options configure [Tables].
type Options struct {
	// Now is the clock for the times of rows. Required.
	Now func() time.Time
	// Batch is the maximum number of rows in one write; 0 means no limit.
	Batch int
	// ForUpdate is the suffix of a select that locks its rows until the transaction ends. It is
	// empty for an engine that runs one transaction at a time.
	ForUpdate string
	// WritableWith reports that the clauses of a "with" statement may change rows.
	WritableWith bool
	// Lateral reports that the engine has lateral joins, arrays and the table packed_events.
	Lateral bool
	// Scans runs the reads that may take [store.ScanTimeout]. It is nil for an engine without a timeout.
	Scans DB
	// Connections is [store.Shares.Connections].
	Connections int
}

// Tables implements the interfaces of package store on a [DB]. It is safe for
// concurrent use.
type Tables struct {
	db DB
	o  Options
	// announcer is nil without webhooks.
	announcer atomic.Pointer[store.Announcer]
	lookups   lookups
	// final is a schema version that is known to be final, or 0.
	final atomic.Int64
	// Sessions that begin or end at the same time share these writes.
	beginnings *batch.Calls[*beginning]
	commits    *batch.Calls[store.Commit]
	learnings  *batch.Calls[[]store.Membership]
	// Writes of keys share these queues. A caller must learn the outcome of a group that has begun, so it cannot leave early.
	keyChanges batch.Queue[*pendingChange]
	swaps      batch.Queue[*pendingSwap]
	// earlierSwaps is closed when the transaction of the last group has ended. Only the goroutine of swaps uses it.
	earlierSwaps <-chan struct{}
}

// gatherSessions is the [batch.Queue.Gather] of the writes of sessions.
const gatherSessions = 16

// New returns the tables in db.
func New(db DB, o Options) *Tables {
	t := &Tables{db: db, o: o}
	t.lookups.byID.run, t.lookups.byKey.run, t.lookups.children.run = t.tasksByID, t.tasksByKey, t.countTrees
	t.lookups.heldKeys.run = t.heldKeys
	t.beginnings = batch.NewCalls(gatherSessions, t.beginAll)
	t.commits = batch.NewCalls(gatherSessions, t.commitAll)
	t.learnings = batch.NewCalls(gatherSessions, t.learnAll)
	t.keyChanges.Flush, t.keyChanges.Gather = t.changeTogether, gatherSessions
	t.swaps.Flush, t.swaps.Gather = t.startSwaps, gatherSessions
	return t
}

// scans returns the tables for a long read.
func (t *Tables) scans() *Tables {
	if t.o.Scans == nil {
		return t
	}
	return New(t.o.Scans, t.o)
}

func (t *Tables) now() int64 { return t.o.Now().UnixMilli() }

// batches splits rows into chunks of [Options.Batch]. It returns nil for no rows.
func batches[T any](t *Tables, rows []T) [][]T {
	if t.o.Batch <= 0 || len(rows) <= t.o.Batch {
		if len(rows) == 0 {
			return nil
		}
		return [][]T{rows}
	}
	return slices.Collect(slices.Chunk(rows, t.o.Batch))
}

// expireBatch bounds the rows that one statement deletes, so that it holds its locks only
// briefly.
const expireBatch = 1000

// expire runs a delete statement in batches until no row is left. The query takes a time in
// Unix milliseconds and the batch size. It must test the time in both the subquery and the
// outer condition, because PostgreSQL rechecks a concurrently updated row only against the
// outer one.
func (t *Tables) expire(ctx context.Context, what, query string, before time.Time) (int64, error) {
	return t.deleteInBatches(ctx, what, query, before.UnixMilli(), expireBatch)
}

// deleteInBatches repeats a statement that deletes up to expireBatch rows, until it finds fewer.
func (t *Tables) deleteInBatches(ctx context.Context, what, query string, args ...any) (int64, error) {
	for total := int64(0); ; {
		removed, err := t.change(ctx, what, query, args...)
		if err != nil {
			return total, err
		}
		total += removed
		if removed < expireBatch {
			return total, nil
		}
	}
}

// signalIfChanged signals a subject if a statement has changed rows. It passes on the
// statement's error.
func signalIfChanged(w Writer, changed int64, err error, subject store.Subject) error {
	if err != nil || changed == 0 {
		return err
	}
	return w.Changed(subject)
}

// Shares implements [store.Store].
func (t *Tables) Shares() store.Shares { return store.Shares{Connections: t.o.Connections} }
