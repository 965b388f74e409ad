package topology

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// hookField matches a JSON pointer in braces.
var hookField = regexp.MustCompile(`\{/([^{}~]|~[01])*\}`)

// HookTarget is where a hook sends its requests: the address of events or of an agent. Its workspace and its specifier
// may take fields of the body, as in ag::gh-{/installation/id}::repo::{/repository/id}.
type HookTarget struct {
	text                     string
	isEvent, workspaceVaries bool
}

// ParseHookTarget reports whether a text is a valid target. Each brace must belong to a field.
func ParseHookTarget(text string) (_ HookTarget, valid bool) {
	// Two samples differ in just the segments that have a field.
	x, errX := address.Parse(hookField.ReplaceAllString(text, "x"))
	y, errY := address.Parse(hookField.ReplaceAllString(text, "y"))
	isEvent, isAgent := x.Prefix() == address.PrefixEvent, x.Prefix() == address.PrefixAgent
	if errX != nil || errY != nil || !isEvent && !isAgent || x.Implementation() != y.Implementation() || strings.ContainsAny(x.String(), "{}") {
		return HookTarget{}, false
	}
	return HookTarget{text: text, isEvent: isEvent, workspaceVaries: x.Workspace() != y.Workspace()}, true
}

// String returns the target as it is declared.
func (t HookTarget) String() string { return t.text }

// WorkspaceVaries reports whether the body chooses the workspace.
func (t HookTarget) WorkspaceVaries() bool { return t.workspaceVaries }

// MayReach reports whether the source of a trigger can get requests of the hook.
func (t HookTarget) MayReach(from Source) bool {
	return from.Takes(t.text) || t.isEvent && t.workspaceVaries
}

// For returns the address for a body. Each value must be a valid segment by itself, so none can add a segment.
func (t HookTarget) For(body []byte) (address.Address, error) {
	var failure error
	text := hookField.ReplaceAllStringFunc(t.text, func(field string) string {
		value, err := EventKey(field[1:len(field)-1]).Of("", body)
		if err != nil {
			failure = fmt.Errorf("the hook's address takes %s, but the body has no JSON string or number there", field)
		} else if err := address.ValidSegment(value); err != nil {
			failure = fmt.Errorf("the value of %s cannot be part of an address: %w", field, err)
		}
		return value
	})
	if failure != nil {
		return address.Address{}, failure
	}
	to, err := address.Parse(text)
	if err != nil {
		return to, fmt.Errorf("its values make no valid address of %s: %w", t.text, err)
	}
	return to, nil
}
