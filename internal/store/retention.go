package store

import (
	"context"
	"time"
)

// Retention says how long the store keeps its data.
type Retention struct {
	// Tasks runs from the end of a task, and Conversations from the end of a conversation's last call.
	Tasks, Conversations time.Duration
	// People replaces Conversations for those that are [ConversationKey.OfPerson], if it is longer.
	People time.Duration
	// Completed replaces Tasks for the completed tasks that are not calls, if it is positive and shorter.
	Completed time.Duration
	// MaxAge limits how long a conversation keeps a call after that call's own end. A longer
	// Tasks, Conversations or People takes precedence.
	MaxAge time.Duration
	// Audit applies to audit records; 0 keeps them forever.
	Audit time.Duration
}

// RetentionSource returns the retention that is in force. Another gateway can change it at any
// time, so a job asks before each run, and deletes nothing after an error.
type RetentionSource func(context.Context) (Retention, error)

// Fixed is the [RetentionSource] of a retention that never changes.
func (r Retention) Fixed(context.Context) (Retention, error) { return r, nil }

// Retentions remembers the retention settings that operators have chosen, by configuration key.
type Retentions interface {
	// RememberedRetention returns all remembered values.
	RememberedRetention(ctx context.Context) (map[string]int64, error)
	// RememberRetention stores a value. It keeps an existing one unless overwrite is set.
	RememberRetention(ctx context.Context, key string, value int64, overwrite bool) error
	// RetainedTaskSpan returns the time between the oldest and the newest task whose retention is
	// running. The gateways that have expired tasks so far had at least about that retention.
	RetainedTaskSpan(ctx context.Context) (time.Duration, error)
}
