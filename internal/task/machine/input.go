package machine

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxCallbacks bounds the callbacks of one wait.
	maxCallbacks = 1000
	// After it has stored a wait, a gateway checks whether a callback has arrived already. It may die in between,
	// so the first recheck comes soon. A later recheck can only find a callback whose sender got no response and has
	// not tried again, so the rechecks become rare.
	firstCallbackRecheck = 5 * time.Second
	lastCallbackRecheck  = time.Hour
	// longSleep lets a sleep of a minute count as long. It is less than a minute, because a worker reports only the
	// time that is left when it gives up the call.
	longSleep = 50 * time.Second
)

// CheckCallbackName validates the name of a callback.
func CheckCallbackName(name string) *wireerr.Error {
	if name == "" || len(name) > MaxText {
		return wireerr.New(wireerr.InvalidArgument, "the name of a callback must have 1 to %d bytes", MaxText)
	}
	return nil
}

// addCallbacks validates the callbacks of a WaitSpec, and adds them.
func addCallbacks(w *store.Wait, p *aetherv1.WaitSpec) *wireerr.Error {
	w.Callbacks = p.GetCallbacks()
	switch {
	case len(w.Callbacks) > maxCallbacks:
		return wireerr.New(wireerr.CallLimit, "the call waits for %d callbacks at once; the limit is %d", len(w.Callbacks), maxCallbacks)
	case len(w.Callbacks) > 0 && !p.GetOrdered():
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: callbacks needs ordered")
	}
	for name := range w.Callbacks {
		if err := CheckCallbackName(name); err != nil && name != "" { // the empty name stands for the messages
			return err
		}
	}
	return nil
}

// callbackRecheck returns when a waiting call next looks for the bodies of its callbacks.
func callbackRecheck(t *store.Task, now time.Time) time.Time {
	return now.Add(min(max(now.Sub(t.ChangedAt), firstCallbackRecheck), lastCallbackRecheck))
}

// AwaitedCallbacks returns the [store.Wait.Callbacks] of a task, or nil if it does not wait for any.
func AwaitedCallbacks(t *store.Task) map[string]uint32 {
	if w := t.Wait; w != nil && Suspended(t.State) {
		return w.Callbacks
	}
	return nil
}

// AwaitedInput returns "callback" or "message" if a call hibernates until it gets one, and otherwise "".
func AwaitedInput(t *store.Task) string {
	awaited := AwaitedCallbacks(t)
	switch _, messages := awaited[""]; {
	case t.State != store.TaskHibernated || len(awaited) == 0:
		return ""
	case messages && len(awaited) == 1:
		return "message"
	}
	return "callback"
}

// Parked reports whether a call waits for long: for a callback, for the end of a long sleep, or only for parked children.
func Parked(t *store.Task) bool {
	w := t.Wait
	if w == nil {
		return false
	}
	if input := AwaitedInput(t); input != "" {
		return input == "callback"
	}
	sleeps := t.IsCall() && t.State == store.TaskHibernated && !IsHold(w)
	return w.Parked || sleeps && time.UnixMilli(w.WakeMS).Sub(t.ChangedAt) >= longSleep
}

// CallbackArrived wakes a call because one of its [AwaitedCallbacks] has a new body. A question stays open.
type CallbackArrived struct{}

func (CallbackArrived) apply(c *Change) error {
	if len(AwaitedCallbacks(c.Before)) == 0 {
		return ErrUnchanged
	}
	return c.move(Resume, reasonCallback)
}

// Message is a further message to a call. It needs the permissions of a reply and of a new call, and changes nothing.
type Message struct{ By Actor }

func (in Message) apply(c *Change) error {
	has := c.m.Roles(in.By, c.Before)
	switch {
	case has == 0:
		return NoTask()
	case Joins(c.Before):
		return wireerr.New(wireerr.InvalidArgument, "the messages of this call are the events of its trigger; send an event")
	case has&(Creator|Subject) == 0:
		return wireerr.New(wireerr.PermissionDenied, "only the call's creator or subject may send it a message")
	}
	if denied := c.maySend(in.By.Principal, has&Creator != 0); denied != nil {
		return denied
	}
	if denied := c.m.checkFollowUp(in.By, c.Before); denied != nil {
		return denied
	}
	return nil
}
