package task

import (
	"encoding/json"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// Spec holds the immutable fields of a task that no query searches. It is stored as JSON.
type Spec struct {
	Metadata map[string]string `json:"metadata,omitempty"`
	// Overrides are the launch parameters that the creator has set. They may contain secrets,
	// and are never shown. Params is not used.
	Overrides map[string]string `json:"overrides,omitempty"`
	Params    map[string]string `json:"params,omitempty"`
	Retry     *Policy           `json:"retry,omitempty"`
	// Done is the completion event that the creator has asked for, or nil.
	Done *CompletionEvent `json:"done,omitempty"`
	// TokenFor is the identity for which the creator got a token.
	TokenFor string `json:"token_for,omitempty"`
	// ReadAt is the target's consumption progress when the launch was created. It is nil if the
	// target had consumed nothing. The cooldown compares it.
	ReadAt *uint64 `json:"read_at,omitempty"`
	// SeparateLaunch keeps the task from being the launch of its target.
	SeparateLaunch bool `json:"separate_launch,omitempty"`
	// MediaType is that of a call's payload.
	MediaType string `json:"media_type,omitempty"`
	// For names the task and attempt that a separate launch was made for.
	For string `json:"for,omitempty"`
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

// specOf returns the spec of a task; an unreadable one counts as empty.
func specOf(t *store.Task) *Spec {
	if spec, err := DecodeSpec(t.Spec); err == nil {
		return spec
	}
	return &Spec{}
}

// launchesSeparately reports whether another task launches the target of t.
func launchesSeparately(t *store.Task) bool {
	return t.IsCall() || specOf(t).SeparateLaunch
}

// Wait is the condition that a suspended task waits for. It is stored as JSON.
type Wait struct {
	Reason       int32             `json:"reason"`
	Expected     string            `json:"expected,omitempty"`
	InputMatch   map[string]string `json:"input_match,omitempty"`
	AuthorityID  string            `json:"authority_id,omitempty"`
	DependsOn    []string          `json:"depends_on,omitempty"`
	Any          bool              `json:"any,omitempty"`
	TimeoutMS    int64             `json:"timeout_at,omitempty"` // Unix ms
	WakeMS       int64             `json:"wake_ms,omitempty"`
	CheckpointBy string            `json:"checkpoint,omitempty"`
	Session      string            `json:"session,omitempty"`
	Wakers       []string          `json:"wakers,omitempty"`
	Escalation   string            `json:"escalation,omitempty"`
	Timeout      int64             `json:"timeout,omitempty"` // the requested duration in ms
}

func (w *Wait) woken(now time.Time) bool { return w.WakeMS > 0 && w.WakeMS <= now.UnixMilli() }

func (w *Wait) timedOut(now time.Time) bool { return w.TimeoutMS > 0 && w.TimeoutMS <= now.UnixMilli() }

func (w *Wait) encode() string {
	b, err := json.Marshal(w)
	if err != nil {
		panic("task: a wait cannot be encoded: " + err.Error())
	}
	return string(b)
}

// decodeWait parses the result of encode. It returns nil for an empty or invalid text.
func decodeWait(text string) *Wait {
	if text == "" {
		return nil
	}
	w := &Wait{}
	if json.Unmarshal([]byte(text), w) != nil {
		return nil
	}
	return w
}

func (w *Wait) wire() *aetherv1.WaitSpec {
	if w == nil {
		return nil
	}
	spec := &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason(w.Reason), ExpectedPrincipal: w.Expected, InputMatch: w.InputMatch, AuthorityRequestId: w.AuthorityID,
		DependsOn: w.DependsOn, WakeOnAny: w.Any, TimeoutMs: w.Timeout, ScheduledWakeUnixMs: w.WakeMS,
	}
	if w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION) {
		spec.Hibernation = w.hibernation()
	}
	return spec
}

func (w *Wait) hibernation() *aetherv1.HibernationDescriptor {
	return &aetherv1.HibernationDescriptor{
		CheckpointKey: w.CheckpointBy, ResumeSessionId: w.Session, WakeEventTypes: w.Wakers, EscalationPolicy: w.Escalation,
	}
}
