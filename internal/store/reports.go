package store

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// UsageMediaType is the type of the data event with which a handler reports tokens.
const UsageMediaType = "application/vnd.aether.usage+json"

// maxReportedTokens bounds one report, so that no total overflows.
const maxReportedTokens = 1 << 32

// Tokens counts the tokens of a model.
type Tokens struct {
	Input  int64 `json:"input_tokens"`
	Output int64 `json:"output_tokens"`
}

// IsReport reports whether an event is a report of tokens by the call itself.
func (e *TaskEvent) IsReport() bool {
	return e.MediaType == UsageMediaType && e.Kind == EventData && e.Detail.Child == ""
}

// ReportedTokens returns the tokens that an event reports. A relayed, repeated or malformed report has none.
func (e *TaskEvent) ReportedTokens() Tokens {
	if !e.IsReport() || e.Detail.Replayed || e.Origin() != 0 && !e.Detail.Late {
		return Tokens{}
	}
	var n Tokens
	if json.Unmarshal(e.Data, &n) != nil || min(n.Input, n.Output) < 0 || max(n.Input, n.Output) > maxReportedTokens {
		return Tokens{}
	}
	return n
}

// maxModelName bounds the name of a model in the totals, in bytes.
const maxModelName = 256

// ReportedModel returns the model of an event that has [TaskEvent.ReportedTokens].
func (e *TaskEvent) ReportedModel() string {
	var report struct {
		Model string `json:"model"`
	}
	_ = json.Unmarshal(e.Data, &report) // the tokens count without a valid name too
	return cmp.Or(diagnostic.Clean(report.Model, maxModelName), "unknown")
}

// Day is a UTC day, counted from 1970.
type Day int64

const dayMS = 24 * 3600 * 1000

// DayOf returns the day of a time in Unix milliseconds.
func DayOf(ms int64) Day { return Day(ms / dayMS) }

// Start returns the beginning of the day.
func (d Day) Start() time.Time { return time.UnixMilli(int64(d) * dayMS).UTC() }

// ErasedCaller replaces an erased user in the daily totals.
const ErasedCaller = "(erased)"

// ScanTimeout replaces the store's timeout for [Reports.CallTotals] and [Reports.EndUsersNamed], whose time
// grows with the calls. Shorter statements would miss or repeat the calls that expire between them.
const ScanTimeout = 5 * time.Minute

// TotalsQuery selects the totals of one day.
type TotalsQuery struct {
	Day Day
	// By is workspace, user, agent or model. Workspace is empty for all. After is the last name read.
	By, Workspace, After string
	Limit                int
}

// CallTotal sums the calls of one workspace, root caller, implementation or model. A model has no bytes.
type CallTotal struct {
	Name         string
	Calls, Bytes int64
	Tokens
}

// CallDigest has the start of a call's request, and its reported tokens.
type CallDigest struct {
	Head []byte
	Tokens
}

// CallCount counts the calls of an implementation in one state.
type CallCount struct {
	Pool
	// State is [CountedHeld] in a further count, whose calls also count by their state.
	State TaskState
	Calls int64
	// OldestMS is since when the oldest has waited for a worker, or 0.
	OldestMS int64
}

// CountedHeld stands for the calls that are [Task.Held].
const CountedHeld TaskState = "held"

// OwnedKey is a key with its space.
type OwnedKey struct {
	KVSpace
	KVRow
}

// Reports holds the operators' queries on calls and users. Its methods are safe to retry.
type Reports interface {
	// CallTotals returns totals in the order of their names. A call counts on the day of its creation,
	// also after its deletion.
	CallTotals(ctx context.Context, q TotalsQuery) ([]CallTotal, error)
	// NextDayWithCalls returns the first day from a day on that may have totals, or -1.
	NextDayWithCalls(ctx context.Context, from Day) (Day, error)
	// ExpireCallTotals deletes the totals of the days that began before a time.
	ExpireCallTotals(ctx context.Context, before time.Time) (int64, error)
	// ForgetCaller moves the totals of a root caller's deleted calls to [ErasedCaller], and deletes its sums in [Budgets].
	ForgetCaller(ctx context.Context, caller string) error
	// ForgetRetryErrors erases each [Retry.LastError], because any of them may quote a user.
	ForgetRetryErrors(ctx context.Context) error
	// CallDigests returns the digests of calls by id.
	CallDigests(ctx context.Context, ids []string) (map[string]CallDigest, error)
	// EndUsersNamed returns up to limit root callers that are a service's end user with this name.
	EndUsersNamed(ctx context.Context, name string, limit int) ([]string, error)
	// OwnedKeys returns up to limit keys of an owner in all scopes, which follow after.
	OwnedKeys(ctx context.Context, owner string, after OwnedKey, limit int) ([]OwnedKey, error)
	// KeyOwners returns, in order, the owners of stored keys whose names have a prefix and a suffix. It reads the
	// index entries of all owners with the prefix, which must not be empty.
	KeyOwners(ctx context.Context, prefix, suffix string) ([]string, error)
	// WrittenState returns up to limit entries that a call has written, whose keys follow after.
	WrittenState(ctx context.Context, id, after string, limit int) ([]StateEntry, error)
	// RemoveMemberships ends a user's memberships, and returns their number. It keeps exclusions.
	RemoveMemberships(ctx context.Context, user string) (int64, error)
	// Scrub removes the bytes of deleted rows from the engine's files, as far as a bounded amount of work allows.
	// It reports what remains, also with an error.
	Scrub(ctx context.Context) (Residue, error)
}

// Residue describes what an engine's files may keep of deleted rows.
type Residue struct {
	// FreedPages covers the unused parts of the files, and the write-ahead log.
	FreedPages bool
	// Terms covers the search index; see [CallWords].
	Terms bool
	// Reindex is the statement by which an operator removes those terms, if the engine has one.
	Reindex string
}
