package machine

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WireCompletionEvent returns the request as clients see it.
func WireCompletionEvent(d *store.CompletionEvent) *aetherv1.TaskCompletionEvent {
	e := &aetherv1.TaskCompletionEvent{Enabled: true, EventName: d.Name}
	for _, on := range d.On {
		e.OnStatuses = append(e.OnStatuses, aetherv1.TaskStatus(on))
	}
	return e
}

// reasonUnreadable is the reason with which an open task fails at its next change, if it is [store.Task.Unreadable].
const reasonUnreadable = "its stored options cannot be read"

// UnreadableTask returns the error for a request that depends on the restrictions of an unreadable task.
func UnreadableTask(t *store.Task) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "the task %s cannot continue, because %s", t.ID, reasonUnreadable)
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

// AnnouncesEnd reports whether a task's creator has asked for a message or an event at its end.
func AnnouncesEnd(t *store.Task) bool { return t.Spec.Done != nil || t.Spec.Notify }

// SplitPayload divides a task's payload at [store.Spec.HistoryBytes].
func SplitPayload(t *store.Task, payload []byte) (request, history []byte) {
	if t.Spec.HistoryBytes == 0 {
		return payload, nil
	}
	end := max(len(payload)-t.Spec.HistoryBytes, 0)
	return payload[:end:end], payload[end:]
}

// MaxAncestors bounds [store.Spec.Ancestors], because plain links have no limit of depth. The
// farthest ancestor is dropped.
const MaxAncestors = 64
