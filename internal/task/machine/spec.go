package machine

import (
	"encoding/json"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Spec holds the immutable fields of a task that no query searches. It is stored as JSON.
type Spec struct {
	// Budget is nil unless the root call's agent had a budget when that call was made. It must be the first
	// field, because the store's triggers look for it there.
	Budget *store.Budget `json:"budget,omitempty"`
	// MadeFor is the person for whom a call is made, if that is not its root caller; see [MadeFor].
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
	Retry     *Policy           `json:"retry,omitempty"`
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
	// SharedKey repeats a [store.Task.SharedKey] in the form of release 1.0.0. That release clears the task's key at a
	// failure, and restores it from here at a retry.
	SharedKey string `json:"shared_key,omitempty"`
	store.KeptSpec
	// BridgeWorkspaces are those that the credential of a bridge has named; see [BridgeWorkspaces].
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
	// AfterEnd marks a clean-up; see [IsCleanup].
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

// Encode returns the stored form.
func (s *Spec) Encode() string {
	b, err := json.Marshal(s)
	if err != nil {
		panic("task: a spec cannot be encoded: " + err.Error()) // unreachable: it has only strings and finite numbers
	}
	return string(b)
}

// DecodeSpec parses the result of [Spec.Encode].
func DecodeSpec(text string) (*Spec, error) {
	s := &Spec{}
	if text == "" || text == "{}" {
		return s, nil
	}
	if err := json.Unmarshal([]byte(text), s); err != nil {
		return nil, err
	}
	return s, nil
}

// SpecOf returns the spec of a task; an unreadable one counts as empty.
func SpecOf(t *store.Task) *Spec {
	if spec, err := DecodeSpec(t.Spec); err == nil {
		return spec
	}
	return &Spec{}
}

// Wire returns the request as clients see it.
func (d *CompletionEvent) Wire() *aetherv1.TaskCompletionEvent {
	e := &aetherv1.TaskCompletionEvent{Enabled: true, EventName: d.Name}
	for _, on := range d.On {
		e.OnStatuses = append(e.OnStatuses, aetherv1.TaskStatus(on))
	}
	return e
}

// Limits of a request's fields.
const (
	// MaxText is the length of a short string, in bytes.
	MaxText     = 256
	maxMapKeys  = 64
	maxMapBytes = 16 << 10
)

// CheckMap limits the number of keys and the total size of a map.
func CheckMap(name string, m map[string]string) *wireerr.Error {
	if len(m) > maxMapKeys {
		return wireerr.New(wireerr.InvalidArgument, "%s has %d keys; the limit is %d", name, len(m), maxMapKeys)
	}
	n := 0
	for k, v := range m {
		n += len(k) + len(v)
	}
	if n > maxMapBytes {
		return wireerr.New(wireerr.InvalidArgument, "%s has %d bytes; the limit is %d", name, n, maxMapBytes)
	}
	return nil
}

// FilesOf returns the encoded files of a call's request. It decodes no spec that has none.
func FilesOf(t *store.Task) string {
	if !strings.Contains(t.Spec, `"files":`) {
		return ""
	}
	return SpecOf(t).Files
}

// AnnouncesEnd reports whether a task's creator has asked for a message or an event at its end. It decodes no
// spec without one.
func AnnouncesEnd(t *store.Task) bool {
	if !strings.Contains(t.Spec, `"done":`) && !strings.Contains(t.Spec, `"notify":`) {
		return false
	}
	spec := SpecOf(t)
	return spec.Done != nil || spec.Notify
}

// SplitPayload divides a task's payload at [Spec.HistoryBytes]. It decodes no spec without that field.
func SplitPayload(t *store.Task, payload []byte) (request, history []byte) {
	if !strings.Contains(t.Spec, `"history_bytes":`) {
		return payload, nil
	}
	end := max(len(payload)-SpecOf(t).HistoryBytes, 0)
	return payload[:end:end], payload[end:]
}

// MaxAncestors bounds [Spec.Ancestors], because plain links have no limit of depth. The
// farthest ancestor is dropped.
const MaxAncestors = 64
