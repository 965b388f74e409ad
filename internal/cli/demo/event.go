package demo

import (
	"fmt"
	"strings"
	"unicode"
)

// Kind is the type of an event.
type Kind string

// The kinds.
const (
	Scene     Kind = "scene"     // a scene begins; Text is its title
	Connected Kind = "connected" // Who has connected
	Left      Kind = "left"      // Who has disconnected
	Stored    Kind = "stored"    // Who's message Text to To got its receipt
	Received  Kind = "received"  // Who got Text from From
	Waited    Kind = "waited"    // Received, from the backlog
	Refused   Kind = "refused"   // Who's message to To was rejected; Text is the code and the reason
	Launched  Kind = "launched"  // the launcher has started Who
	Progress  Kind = "progress"  // Who got the progress report Text
	Called    Kind = "called"    // Who's call Text to To was stored
	Read      Kind = "read"      // Who read Text of an answer
	Asked     Kind = "asked"     // Who got the question Text through From
	Replied   Kind = "replied"   // Who replied Text to a question
	Drawn     Kind = "drawn"     // Text is a line of a call's tree
	Good      Kind = "good"      // the scene passed
	Bad       Kind = "bad"       // the scene failed
)

// Event is one observation.
type Event struct {
	Kind           Kind
	Who, From, To  string
	Text           string
	Took           string // its duration; may be empty
	Position       uint64 // in the log; 0 for a live delivery
	RedeliveryFlag bool
}

// Line formats the event.
func (e Event) Line() string {
	took := ""
	if e.Took != "" {
		took = ", " + e.Took
	}
	where := ""
	if e.Position > 0 {
		where = fmt.Sprintf(", position %d", e.Position)
	}
	if e.RedeliveryFlag {
		where += ", redelivered"
	}
	switch e.Kind {
	case Scene:
		return "\n── " + clean(e.Text)
	case Connected:
		return fmt.Sprintf("   %s is connected", clean(e.Who))
	case Left:
		return fmt.Sprintf("   %s disconnected", clean(e.Who))
	case Stored:
		return fmt.Sprintf("   %s → %s  %q  (stored%s)", clean(e.Who), clean(e.To), clean(e.Text), took)
	case Launched:
		return fmt.Sprintf("   %s is launched%s", clean(e.Who), mention(took))
	case Progress:
		return fmt.Sprintf("   %s sees %s", clean(e.Who), clean(e.Text))
	case Called:
		return fmt.Sprintf("   %s → %s  %q  (call stored%s)", clean(e.Who), clean(e.To), clean(e.Text), took)
	case Read:
		return fmt.Sprintf("   %s read %q", clean(e.Who), clean(e.Text))
	case Asked:
		return fmt.Sprintf("   %s got a sub-agent's question through %s: %s", clean(e.Who), clean(e.From), clean(e.Text))
	case Replied:
		return fmt.Sprintf("   %s replied %q", clean(e.Who), clean(e.Text))
	case Received:
		return fmt.Sprintf("   %s got %q from %s%s", clean(e.Who), clean(e.Text), clean(e.From), mention(took+where))
	case Waited:
		return fmt.Sprintf("   %s got %q from %s, from its backlog%s", clean(e.Who), clean(e.Text), clean(e.From), mention(where))
	case Refused:
		return fmt.Sprintf("   %s → %s  denied: %s", clean(e.Who), clean(e.To), clean(e.Text))
	case Good:
		return "   ✓ " + clean(e.Text)
	case Bad:
		return "   ✗ " + clean(e.Text)
	}
	return "   " + clean(e.Text)
}

// mention puts remarks that begin with a comma in brackets.
func mention(s string) string {
	if s == "" {
		return ""
	}
	return "  (" + strings.TrimPrefix(s, ", ") + ")"
}

// clean keeps untrusted text from controlling the terminal.
func clean(s string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) && !unicode.Is(unicode.Join_Control, r) {
			return '�'
		}
		return r
	}, s)
}
