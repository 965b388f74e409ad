package audit

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Kind is the category of an event.
type Kind string

// The kinds.
const (
	Connect  Kind = "connect"  // the start or end of a session
	Refusal  Kind = "refusal"  // a denied connection or request
	Grant    Kind = "grant"    // a change to a grant
	Rule     Kind = "rule"     // a change to access rules, workspaces, members or pools
	Operate  Kind = "operator" // an operator's command or query
	Task     Kind = "task"     // the creation or end of a task
	Cleanup  Kind = "cleanup"  // a clean-up that has failed, or has completed in a later attempt
	Overflow Kind = "audit"    // the number of events of one kind that got no record
)

// Kinds lists all kinds.
func Kinds() []Kind { return []Kind{Connect, Refusal, Grant, Rule, Operate, Task, Cleanup, Overflow} }

// The outcomes.
const (
	OK      = "ok"
	Refused = "refused"
	Failed  = "failed"
)

// Event is an entry for the audit log. No field may hold a payload or a credential.
type Event struct {
	Kind Kind
	// Actor is an identity, the subject of an operator's credential, or the host of an
	// unauthenticated connection.
	Actor string
	// Action is a short fixed phrase, and Target is its object.
	Action, Target string
	// Outcome is [OK], [Refused] or [Failed]. Reason is a code, such as an error code.
	Outcome, Reason string
	// Detail is free text for the reader.
	Detail string
	// Tool is the result of [ToolFor]. It precedes the detail, and only events with the same one share a record.
	Tool string
	// Grant is the id of a grant that the actor holds and could not use. It follows the detail, and only
	// events with the same one share a record.
	Grant string
}

// ToolFor describes a tool and its user. It returns "" without a tool.
func ToolFor(tool, user string) string {
	if tool == "" {
		return ""
	}
	return fmt.Sprintf("the tool %.128q for %.256q: ", tool, user)
}

// detail returns the text of the event's record.
func (e *Event) detail() string {
	if e.Grant != "" {
		return e.Tool + e.Detail + " (" + e.Grant + ")"
	}
	return e.Tool + e.Detail
}

// mergeKey returns the fields that events must share to be counted in one record, which keeps
// the other fields of the first event. A denied client chooses the target and the detail, and
// could otherwise force a record per request. Operator events keep their details, which hold
// log positions.
func (e *Event) mergeKey() Event {
	key := *e
	if e.Kind != Operate {
		key.Detail = ""
	}
	if e.Kind == Refusal {
		key.Target = ""
	}
	return key
}

// maxText is the size in bytes at which a record's strings are truncated.
const maxText = 512

// clean truncates a string, and replaces the bytes that a database might reject.
func clean(s string) string {
	if len(s) > maxText {
		s = s[:maxText]
		for i := len(s) - 1; i >= len(s)-utf8.UTFMax; i-- {
			if utf8.RuneStart(s[i]) {
				if !utf8.FullRuneInString(s[i:]) {
					s = s[:i] // drop the incomplete rune
				}
				break
			}
		}
		s = strings.Clone(s) // a substring would keep the whole original in memory
	}
	s = strings.ToValidUTF8(s, "�")
	return strings.ReplaceAll(s, "\x00", "�")
}
