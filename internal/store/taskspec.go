package store

import "encoding/json"

// Spec holds the immutable fields of a task that no query searches. It is stored as JSON.
// Copies of a task share its maps, slices and pointers, so replace those, and never change what they refer to.
type Spec struct {
	// Budget is nil unless the root call's agent had a budget when that call was made. It must be the first
	// field, because the store's triggers look for it there.
	Budget *Budget `json:"budget,omitempty"`
	// MadeFor is the person for whom a call is made, if that is not its root caller; see machine.MadeFor.
	MadeFor string `json:"made_for,omitempty"`
	// UserRoles is nil unless a user with roles has created the task, or the call is made for one.
	UserRoles *UserRoles `json:"user_roles,omitempty"`
	// Credential is the record of the caller's credential, with which the call's handler can set a schedule. It is
	// never shown, and no child inherits it.
	Credential json.RawMessage `json:"credential,omitempty"`

	Metadata map[string]string `json:"metadata,omitempty"`
	// Overrides are the launch parameters that the creator has set. They may contain secrets,
	// and are never shown.
	Overrides map[string]string `json:"overrides,omitempty"`
	Retry     *RetryPolicy      `json:"retry,omitempty"`
	// Done is the completion event that the creator has asked for, or nil.
	Done *CompletionEvent `json:"done,omitempty"`
	// Notify sends each end of the task to its creator as a stored message.
	Notify bool `json:"notify,omitempty"`
	// Viewer is the id of the user who may get, follow and cancel the task, or empty.
	Viewer string `json:"viewer,omitempty"`
	// Watchers are user ids and role::NAME. These users may get and follow the task.
	Watchers []string `json:"watchers,omitempty"`
	// ByReplica lets the other replicas of the creator's pool or service get, follow and cancel the task.
	ByReplica bool `json:"by_replica,omitempty"`
	// SharedKey repeats a [Task.SharedKey] in the form of release 1.0.0. That release clears the task's key at a
	// failure, and restores it from here at a retry.
	SharedKey string `json:"shared_key,omitempty"`
	KeptSpec
	// BridgeWorkspaces are those that the credential of a bridge has named; see machine.BridgeWorkspaces.
	BridgeWorkspaces []string `json:"bridge_workspaces,omitempty"`
	// TokenFor is the identity for which the creator got a token.
	TokenFor string `json:"token_for,omitempty"`
	// ReadAt is the target's consumption progress when the launch was created. It is nil if the
	// target had consumed nothing. The cooldown compares it.
	ReadAt *uint64 `json:"read_at,omitempty"`
	// SeparateLaunch keeps the task from being the launch of its target.
	SeparateLaunch bool `json:"separate_launch,omitempty"`
	// StartAtMS is the time before which the task does not start, in Unix ms, or 0.
	StartAtMS int64 `json:"start_at_ms,omitempty"`
	// Outlives is set for a creator's own task that another process may run once this one has exited.
	Outlives *Process `json:"outlives,omitempty"`
	// ReportTimeoutMS is how long a running attempt may report nothing, or 0.
	ReportTimeoutMS int64 `json:"report_timeout_ms,omitempty"`
	// MediaType is that of a call's payload.
	MediaType string `json:"media_type,omitempty"`
	// Files describes the files of a call's request, in the encoding of package file.
	Files string `json:"files,omitempty"`
	// HistoryBytes is the size of the end of a call's payload that is no part of the request. It has the
	// earlier messages that the caller has supplied; see package conversation.
	HistoryBytes int `json:"history_bytes,omitempty"`
	// Replaces is the call from which on this one replaces its conversation.
	Replaces string `json:"replaces,omitempty"`
	// LastSeen is the last call that the replacement may remove, apart from reminders. Empty allows all.
	LastSeen string `json:"last_seen,omitempty"`
	// Trigger is set if a trigger has made the call. Hops are those of its event; a linked call inherits them.
	Trigger *Trigger `json:"trigger,omitempty"`
	Hops    uint32   `json:"hops,omitempty"`
	// For names the task and attempt that a separate launch was made for.
	For string `json:"for,omitempty"`
	// Suspicion is set for a hosted launch whose work may be what has crashed the agent's last hosts.
	Suspicion *Suspicion `json:"suspicion,omitempty"`

	// Ancestors are the ids of a call's nearest ancestors by checked links. The parent is the last.
	Ancestors []string `json:"ancestors,omitempty"`
	// AfterEnd marks a clean-up; see machine.IsCleanup.
	AfterEnd bool `json:"after_end,omitempty"`
	// KeySeed is the source of a child's step keys. That of any other call is its id.
	KeySeed string `json:"seed,omitempty"`
	// Depth is the distance of a child from the root of its tree.
	Depth int `json:"depth,omitempty"`
	// User is the id of the user who made the topmost ancestor, or the call itself. A linked call also
	// inherits EndUser and Traceparent, unless it has its own. A launch has the Traceparent of the work that waits for it.
	User        string `json:"user,omitempty"`
	EndUser     string `json:"end_user,omitempty"`
	Traceparent string `json:"traceparent,omitempty"`
	// DeadlineMS is the time that the caller has allowed, or 0.
	DeadlineMS int64 `json:"deadline_ms,omitempty"`

	// unreadable is the stored text, if that could not be decoded.
	unreadable string
}

// Suspicion describes the work with which an agent has lost several hosts in a row.
type Suspicion struct {
	Losses int `json:"losses"`
	// Task is the id of a task or a call, or empty for a message.
	Task string `json:"task,omitempty"`
}

// CompletionEvent is the request for an event at the end of a task.
type CompletionEvent struct {
	Name string  `json:"name"`
	On   []int32 `json:"on,omitempty"` // aetherv1.TaskStatus; empty: every final status
}

// Trigger describes the event of which a trigger has made a call.
type Trigger struct {
	Name    string `json:"name"`
	Source  string `json:"source"`
	Subject string `json:"subject,omitempty"`
	// EventID and AtMS are missing if release 0.6.0 has made the call.
	EventID string `json:"id,omitempty"`
	AtMS    int64  `json:"at_ms,omitempty"`
	// Joins lets the call read the events behind it, and be read by the call ahead.
	Joins bool `json:"joins,omitempty"`
}

// Process identifies a launched process by the attempt of its launch.
type Process struct {
	Launch  string `json:"launch"`
	Attempt int32  `json:"attempt"`
}

// UserRoles are the roles of the credential with which a user created a task or the root of a tree. They count in
// the task's workspace. They are unrelated to a role in a task.
type UserRoles struct {
	// User keeps the roles from counting for another person in the tree, such as the subject of a grant.
	User  string   `json:"user"`
	Names []string `json:"names"`
}

// RetryPolicy sets the delay between the attempts of a task. The zero value is the default
// exponential backoff.
type RetryPolicy struct {
	Backoff    int32   `json:"backoff,omitempty"` // aetherv1.BackoffStrategy
	InitialMS  int64   `json:"initial_ms,omitempty"`
	MaxMS      int64   `json:"max_ms,omitempty"`
	Jitter     float64 `json:"jitter,omitempty"`
	ScheduleMS []int64 `json:"schedule_ms,omitempty"`
	// Codes and Honor are only stored. The gateway has no status code for a failed attempt.
	Codes []int32 `json:"codes,omitempty"`
	Honor bool    `json:"honor,omitempty"`
}

// specMembers is a [Spec] that package json treats as an object.
type specMembers Spec

// DecodeSpec parses the result of [Spec.Encode]. It ignores unknown members. Any other text makes its task
// [Task.Unreadable] and is no error, so that one damaged row fails no list.
func DecodeSpec(text string) Spec {
	if text == "" || text == "{}" {
		return Spec{}
	}
	var members specMembers
	err := json.Unmarshal([]byte(text), &members)
	if err != nil {
		return Spec{unreadable: text}
	}
	return Spec(members)
}

// Encode returns the stored form.
func (s *Spec) Encode() string {
	if s.unreadable != "" {
		return s.unreadable
	}
	text, err := json.Marshal((*specMembers)(s))
	if err != nil {
		panic("store: a spec cannot be encoded: " + err.Error()) // unreachable: it has only strings and finite numbers
	}
	return string(text)
}

// MarshalText makes a spec a string in the messages between gateways.
func (s Spec) MarshalText() ([]byte, error) { return []byte(s.Encode()), nil }

// UnmarshalText reverses [Spec.MarshalText].
func (s *Spec) UnmarshalText(text []byte) error {
	*s = DecodeSpec(string(text))
	return nil
}

// Unreadable reports whether the task's stored spec or wait could not be decoded. The fields of that part are then
// empty, so the restrictions of the task are unknown.
func (t *Task) Unreadable() bool {
	return t.Spec.unreadable != "" || t.Wait != nil && t.Wait.unreadable
}
