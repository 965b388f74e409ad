package check

import (
	"fmt"
	"strings"
	"time"
)

// Kind is the type of an event.
type Kind string

// The kinds of events. Each comment ends with the fields that the kind uses; all have At.
const (
	// Attempt: a sender is about to hand a message to its client. Sender, To, Seq,
	// Poison.
	Attempt Kind = "attempt"
	// Stored: the attempt has a receipt. Sender, To, Seq, Duplicate, NoConsumers.
	Stored Kind = "stored"
	// Refused: the attempt was definitely not stored. Sender, To, Seq, Text.
	Refused Kind = "refused"
	// Unknown: the attempt failed and may have been stored. Sender, To, Seq, Text.
	Unknown Kind = "unknown"
	// Joined: a client has a session. Who, Session, Gateway, and Sender: the source address of its
	// messages.
	Joined Kind = "joined"
	// Left: the client considers the session ended. Who, Session.
	Left Kind = "left"
	// Delivered: a frame with a message arrived, including redeliveries. Who, Session, Gateway,
	// Sender, To, Seq, Redelivered, Position.
	Delivered Kind = "delivered"
	// Processed: the receiver's program has done its work on a message and is
	// about to acknowledge it. Who, Sender, To, Seq.
	Processed Kind = "processed"
	// Long: a handler begins a job that takes seconds. Who, Sender, To, Seq.
	Long Kind = "long"
	// Failed: a handler returns an error. Who, Sender, To, Seq, Attempt.
	Failed Kind = "failed"
	// Crashed: a worker dies without closing its connection. Who, and Sender, To
	// and Seq if a poison job killed it.
	Crashed Kind = "crashed"
	// Dead: an operator finds a message among the dead letters. Sender, To, Seq, Text: the reason,
	// Until: when, Attempt: after how many.
	Dead Kind = "dead"
	// Gap: a receiver got a gap notice. Who, Session, Text: the address, "" for several.
	Gap Kind = "gap"
	// Garbled: a message arrived that is not from the workload, or was changed. Who, Session, Text.
	Garbled Kind = "garbled"
	// Up and Down: a gateway's process began to serve, or has ended. Gateway.
	Up   Kind = "up"
	Down Kind = "down"
	// Fault: a fault began. Who: the kind of fault, Text: the details, Gateway: the process whose
	// frames it delays, if any. Rollback.
	Fault Kind = "fault"
	// Healed: a fault ended. The fields are as for Fault.
	Healed Kind = "healed"
	// Created: a creator learned that its task was created. Who, Task, Most, Text: the target.
	Created Kind = "created"
	// Handed: an orchestrator was assigned a launch. Who, Task, Text: the identity to launch.
	Handed Kind = "handed"
	// Began: a worker has a task, as the gateway has confirmed. Who, Task, Attempt.
	Began Kind = "began"
	// Ended: the gateway has confirmed that a worker has completed a task. Who,
	// Task, Attempt.
	Ended Kind = "ended"
	// Told: a creator was notified of a task's status. Who, Session, Task, Attempt, Status.
	Told Kind = "told"
	// Is: a task's status as an operator read it, recorded at each change. Task, Attempt, Most,
	// Status, Text: the identity that it launches, or "", Since: its creation and Until: its end,
	// to the second.
	Is Kind = "is"
	// Stuck: the store holds a task that nothing will move. Task, Text: why.
	Stuck Kind = "stuck"
)

// NoPosition is the position of a delivery that had none.
const NoPosition = -1

// Event is one observation of a client or the harness. A history lists events in the order of their
// recording, and At never decreases.
type Event struct {
	At   time.Duration // since the start
	Kind Kind

	Who     string `json:",omitempty"`
	Session string `json:",omitempty"`
	Gateway string `json:",omitempty"` // a process, "gateway/start"; each start has a new name
	History string `json:",omitempty"` // the history id of a session that has joined

	Sender string `json:",omitempty"` // the source address that receivers see
	To     string `json:",omitempty"`
	Seq    int    `json:",omitempty"` // from 1, per sender and address, in the order of first attempts

	Duplicate   bool   `json:",omitempty"`
	NoConsumers bool   `json:",omitempty"` // the receipt reports that no worker will get it
	Poison      bool   `json:",omitempty"` // it kills every worker that handles it
	Rollback    bool   `json:",omitempty"` // the fault loses the database's newest commits
	Redelivered bool   `json:",omitempty"`
	Position    int64  `json:",omitempty"`
	Text        string `json:",omitempty"`

	Task          string        `json:",omitempty"`
	Attempt, Most int           `json:",omitempty"`
	Status        string        `json:",omitempty"`
	Since, Until  time.Duration `json:",omitempty"`
}

// Message names a message.
type Message struct {
	Sender, To string
	Seq        int
}

// Message returns the message that the event is about; its zero value if none.
func (e Event) Message() Message { return Message{e.Sender, e.To, e.Seq} }

// String formats the message for reports.
func (m Message) String() string { return fmt.Sprintf("%s → %s #%d", m.Sender, m.To, m.Seq) }

// String is the event as one line.
func (e Event) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%10.3fs  %-9s", e.At.Seconds(), e.Kind)
	if e.Seq != 0 {
		fmt.Fprintf(&b, "  %s", e.Message())
	}
	for _, f := range []struct{ name, value string }{
		{"who", e.Who}, {"session", e.Session}, {"gateway", e.Gateway}, {"task", e.Task}, {"status", e.Status}, {"text", e.Text},
	} {
		if f.value != "" {
			fmt.Fprintf(&b, "  %s=%s", f.name, f.value)
		}
	}
	if e.Kind == Delivered && e.Position != NoPosition {
		fmt.Fprintf(&b, "  position=%d.%d", e.Position/1024, e.Position%1024)
	}
	if e.Attempt > 0 {
		fmt.Fprintf(&b, "  attempt=%d", e.Attempt)
	}
	if e.Redelivered {
		b.WriteString("  redelivered")
	}
	if e.Duplicate {
		b.WriteString("  duplicate")
	}
	if e.NoConsumers {
		b.WriteString("  no_consumers")
	}
	if e.Poison {
		b.WriteString("  poison")
	}
	return b.String()
}

// Receiver describes the messages that a client may get.
type Receiver struct {
	Name string // as in Event.Who
	// Exclusive is the address that only it reads, and Workers the pool that it shares with others;
	// each may be "". Shared lists the broadcast addresses that it subscribes to.
	Exclusive, Workers string
	Shared             []string
	// Own is the source address of its own broadcasts, which it does not receive.
	Own string
	// Class is the row of the table in which its exclusive address or its pool is
	// counted.
	Class string
	// Remembers reports that it deduplicates, so it must process no message twice.
	Remembers bool
	// InSDK reports that the SDK does this for it. The SDK forgets its messages when a session has another history id.
	InSDK bool
}

// History is a whole run. It ends when every promised message should have arrived.
type History struct {
	Receivers []Receiver
	Events    []Event
	// Race is how much later than its client a sender may record a result. A send within this time
	// before a failure was recorded counts as sent after it.
	Race time.Duration
	// Fence is how long a session may still get messages after a later session of the same receiver
	// has begun. Time in which a fault delayed its frames does not count. 0 means no limit.
	Fence time.Duration
	// Reach is how long after its receipt a broadcast may arrive. A session that ends earlier need
	// not get it.
	Reach time.Duration
}
