package journal

import (
	"fmt"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

const (
	heldReason = "The call waits for a fix of the agent, and will then continue."
	// A report lists at most maxMissing operations, and its description names maxNamed.
	maxMissing, maxNamed = 1000, 3
)

// held is why a turn ends with a hold.
type held struct {
	wait  *aetherv1.TaskOperation
	cause error // may be nil
}

// hold lets the call wait for other code, as soon as no step runs. The handler gets no further outcome.
func (r *Run) hold(description string, missing []string, cause error) {
	if r.held != nil {
		return
	}
	if r.isOutdated() {
		description = fmt.Sprintf("the call has version %d, and the handler version %d; %s", r.order.version, r.version, description)
	} else if len(missing) > 0 && r.fit.lastBegin.GetBuild() == build() {
		description += "; if the code is unchanged and loops over a map, sort the keys"
	}
	wait := hibernation("held", 0) // the gateway decides when it offers the call again
	wait.Reason = heldReason
	wait.WaitSpec.Hold = &aetherv1.HoldReport{
		Description: diagnostic.Clean(description, diagnostic.MaxReason), Missing: missing, Version: uint32(max(r.HandlerVersion, 1)),
	}
	if r.fit != nil {
		wait.WaitSpec.Hold.Inserted, wait.WaitSpec.Hold.Keys = new(r.fit.inserted), r.keysOf(missing)
	}
	r.held = &held{wait, cause}
}

func (r *Run) keysOf(ids []string) map[string]string {
	keys := map[string]string{}
	for _, id := range ids {
		if key := r.order.begins[id].GetKey(); key != "" {
			keys[id] = key
		}
	}
	return keys
}

// RequireVersion precedes the handler, and holds a call that is too old. The gateway can assign such a call if
// only its journal has the version, and its row does not.
func (r *Run) RequireVersion(oldest int) {
	if r.version < oldest {
		r.update(func() {
			r.hold(fmt.Sprintf("the call has version %d, and the handler takes none below %d", r.version, oldest), nil, nil)
		})
	}
}

// holdUnfit completes what the handler has done, such as "returns", with what it has left out.
func (r *Run) holdUnfit(action string, cause error) {
	var ids []string
	for e := range r.missing() {
		ids = append(ids, e.GetId())
	}
	r.hold(fmt.Sprintf("the handler has not repeated %s, and %s", r.describeOperations(ids), action), ids[:min(len(ids), maxMissing)], cause)
}

func describeResult(result error) string {
	if result == nil {
		return "returns"
	}
	return "fails: " + result.Error()
}

func (r *Run) describeNeed() string {
	var all, added []string
	for _, op := range r.open {
		all = append(all, op.ID)
		if op.New {
			added = append(added, op.ID)
		}
	}
	if len(added) > 0 {
		return "needs " + r.describeOperations(added)
	}
	return "waits for " + r.describeOperations(all)
}

// descriptions has the operations whose names mean nothing to an operator.
var descriptions = map[Type]string{
	Child: "a child", Read: "a child's answer", Cancel: "a child's cancellation", Reply: "a reply to a child", Send: "a message to a child",
	Ask: "a question", Sleep: "a sleep", Timeout: "a time limit", Get: "a read of the state", Put: "a change of the state",
	Messages: "a read of the messages", race: "a race",
}

// describeOperation names an operation for a person. Only the key of a question is not in its id.
func describeOperation(id, key string) string {
	t, name := typeOf(id), nameOf(id)
	if t == Read {
		name = nameOf(name)
	}
	description, known := descriptions[t]
	switch childKey, hasKey := strings.CutPrefix(name, "key "); {
	case t == Receive:
		_, callback, _ := strings.Cut(name, " ")
		return fmt.Sprintf("a body of the callback %q", callback)
	case !known:
		return fmt.Sprintf("the %s %q", t, name)
	case t.isTimer():
		key = name
	case hasKey:
		key = childKey
	}
	if key == "" {
		return description
	}
	return fmt.Sprintf("%s with the key %q", description, key)
}

func (r *Run) describeOperations(ids []string) string {
	var names []string
	for _, id := range ids[:min(len(ids), maxNamed)] {
		names = append(names, describeOperation(id, r.order.begins[id].GetKey()))
	}
	if len(ids) > maxNamed {
		return fmt.Sprintf("%s and %d more", strings.Join(names, " and "), len(ids)-maxNamed)
	}
	return strings.Join(names, " and ")
}
