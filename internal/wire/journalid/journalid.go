// Package journalid has all that the gateway knows about the ids in a call's journal.
//
// The SDKs choose these ids, in the form TYPE:NAME#NUMBER, and the gateway otherwise treats them as opaque.
// Released SDKs depend on each form in this package, so none may change. They are listed in
// docs/internals/journal-specification.md.
package journalid

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"
)

// EndlessWait is the key of a hibernation that has no timer, so that only input ends it.
const EndlessWait = "callback"

// IsStep reports whether an id, or the key of a hibernation, belongs to a step.
func IsStep(id string) bool { return strings.HasPrefix(id, "step:") }

// StepName returns the name that the handler has given a step.
func StepName(id string) string { return nameOf(id, "step:") }

var keyNamespace = uuid.MustParse("5e7c1b0a-8f0d-4c57-9a43-6b1de2a7c934")

// StepKey returns the idempotency key of a step in a call with a key seed. The step of a call.send uses it as the id
// of its message.
func StepKey(seed, id string) string {
	return uuid.NewSHA1(keyNamespace, []byte(seed+"/"+StepName(id))).String()
}

func nameOf(id, prefix string) string {
	if number := strings.LastIndex(id, "#"); number >= 0 {
		id = id[:number]
	}
	return strings.TrimPrefix(id, prefix)
}

// MakesFailuresFinal reports whether a new attempt keeps the failures that precede the begin of an operation.
func MakesFailuresFinal(id string) bool {
	kind, _, _ := strings.Cut(id, ":")
	return slices.Contains([]string{"step", "child", "ask", "put", "reply", "send", "receive"}, kind)
}

// IsChild reports whether an operation makes a child.
func IsChild(id string) bool { return strings.HasPrefix(id, "child:") }

// IsKeyedChild reports whether an operation makes a child with an idempotency key of the handler's choice.
func IsKeyedChild(id string) bool { return strings.HasPrefix(id, "child:key ") }

// IsQuestion reports whether an operation asks a question.
func IsQuestion(id string) bool { return strings.HasPrefix(id, "ask:") }

// IsSleep reports whether an operation is a sleep.
func IsSleep(id string) bool { return strings.HasPrefix(id, "sleep:") }

// IsStateAccess reports whether an operation reads or changes the state.
func IsStateAccess(id string) bool {
	return strings.HasPrefix(id, "get:") || strings.HasPrefix(id, "put:")
}

// IsCallback reports whether an operation opens a callback. Its result is then a secret URL.
func IsCallback(id string) bool { return strings.HasPrefix(id, "callback:") }

// CallbackName returns the name that the handler has given a callback.
func CallbackName(id string) string { return nameOf(id, "callback:") }

// MessagesPosition returns how many follow-ups the handler had got before an operation that reads further ones.
// ok is false for any other id.
func MessagesPosition(id string) (position int, ok bool) {
	_, err := fmt.Sscanf(id, "messages:%d#", &position)
	return position, err == nil && position >= 0
}
