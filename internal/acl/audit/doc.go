// Package audit writes the audit log: connections, denials, grants, rules, tasks and operator actions.
//
// A [Recorder] never blocks its callers, and writes to the store in batches. Every event is
// counted in exactly one record: its own, one shared with similar events, or an overflow
// record. The package makes no decisions, and sees no payloads or credentials.
package audit
