package acl

// Action is the operation that a rule applies to. The zero value is always denied.
type Action uint8

// The actions.
const (
	ActionUnknown Action = iota
	ActionSend
	ActionObserve
	ActionKVRead
	ActionKVWrite
	ActionTaskManage
	ActionGrantIssue
	ActionStatusRead
	ActionCall

	actionEnd
)

var actionNames = [actionEnd]string{
	ActionUnknown:    "unknown",
	ActionSend:       "send",
	ActionObserve:    "observe",
	ActionKVRead:     "kv:read",
	ActionKVWrite:    "kv:write",
	ActionTaskManage: "task:manage",
	ActionGrantIssue: "grant:issue",
	ActionStatusRead: "status:read",
	ActionCall:       "call",
}

// Actions lists the actions. The caller owns the slice.
func Actions() []Action {
	all := make([]Action, 0, actionEnd-1)
	for a := ActionSend; a < actionEnd; a++ {
		all = append(all, a)
	}
	return all
}

// ParseAction returns the action with exactly this name.
func ParseAction(name string) (Action, bool) {
	for a := ActionSend; a < actionEnd; a++ {
		if actionNames[a] == name {
			return a, true
		}
	}
	return ActionUnknown, false
}

// String returns the action's name in rules, or "unknown".
func (a Action) String() string {
	if a >= actionEnd {
		a = ActionUnknown
	}
	return actionNames[a]
}

// Known reports whether a is one of the actions.
func (a Action) Known() bool { return a != ActionUnknown && a < actionEnd }

// Effect is the verdict of the access rules on an action.
type Effect uint8

// The effects. If matching rules conflict, Deny wins.
const (
	NoEffect Effect = iota // no rule matches
	Allow
	Deny
)

// String returns the effect's name in rules, or "none".
func (e Effect) String() string {
	switch e {
	case Allow:
		return "allow"
	case Deny:
		return "deny"
	}
	return "none"
}

// ParseEffect returns the effect with exactly this name.
func ParseEffect(name string) (Effect, bool) {
	switch name {
	case "allow":
		return Allow, true
	case "deny":
		return Deny, true
	}
	return NoEffect, false
}
