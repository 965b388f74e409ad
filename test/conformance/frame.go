package conformance

// Invalid stands for invalid Unicode in the text of a command, which JSON cannot carry. A
// driver replaces it with the byte 0xff or a lone surrogate.
const Invalid = "\uFFFD"

// Frame is a command (it has Op and ID), the result of a command (ID), or an event (Event).
// A missing field has its zero value.
type Frame struct {
	Op     string `json:"op,omitempty"`
	ID     int    `json:"id,omitempty"`
	Event  string `json:"event,omitempty"`
	Client string `json:"client,omitempty"`
	// Handle names a run of a handler or token source.
	Handle int `json:"handle,omitempty"`
	// Code is that of the SDK's typed error. Any other error has the code "untyped".
	Code string `json:"code,omitempty"`
	// Reason is the message of the error, or why a task or message failed.
	Reason string `json:"reason,omitempty"`

	// The options of "connect". Addrs are gRPC addresses, and URLs those of gRPC-Web.
	Identity    string   `json:"identity,omitempty"`
	Workspace   string   `json:"workspace,omitempty"`
	Addrs       []string `json:"addrs,omitempty"`
	URLs        []string `json:"urls,omitempty"`
	Token       string   `json:"token,omitempty"`
	TaskToken   string   `json:"taskToken,omitempty"`
	TokenSource bool     `json:"tokenSource,omitempty"`
	Durable     bool     `json:"durable,omitempty"`
	Concurrency int      `json:"concurrency,omitempty"`
	Unordered   bool     `json:"unordered,omitempty"`
	MaxTasks    int      `json:"maxTasks,omitempty"`

	To       string            `json:"to,omitempty"`
	Source   string            `json:"source,omitempty"`
	Text     string            `json:"text,omitempty"`
	Texts    []string          `json:"texts,omitempty"`
	Subject  string            `json:"subject,omitempty"`
	Metadata map[string]string `json:"metadata,omitempty"`
	// Repeat is how often a driver repeats Text, which saves encoding megabytes.
	Repeat int `json:"repeat,omitempty"`
	// Key is a message id, an idempotency key, or the key of a value or checkpoint.
	Key         string `json:"key,omitempty"`
	Track       bool   `json:"track,omitempty"`
	Duplicate   bool   `json:"duplicate,omitempty"`
	NoConsumers bool   `json:"noConsumers,omitempty"`
	// Outcome is that of a receipt. In "finish" it is empty, "fail", "drop", "ask", "panic" or "exit".
	Outcome string `json:"outcome,omitempty"`
	DelayMs int    `json:"delayMs,omitempty"`
	// Attempt is the number of an attempt or, in a command, the maximum.
	Attempt int `json:"attempt,omitempty"`

	Task       string  `json:"task,omitempty"`
	Pool       string  `json:"pool,omitempty"`
	Status     string  `json:"status,omitempty"`
	Completion float64 `json:"completion,omitempty"`

	// Old is the expected value of "swap". Applied reports that a conditional write took
	// effect, or that a checkpoint exists.
	Old     string `json:"old,omitempty"`
	Applied bool   `json:"applied,omitempty"`
	// Number is a counter, its change, or the seq of a call's event: the last that "read" takes, or
	// the question that "answer" names.
	Number int64 `json:"number,omitempty"`

	Context string `json:"context,omitempty"`
	Resumed bool   `json:"resumed,omitempty"`
	Kind    string `json:"kind,omitempty"`
	Name    string `json:"name,omitempty"`
	Data    string `json:"data,omitempty"`
	// Units makes "write" pass the first Units code units of Text, one per write.
	Units int `json:"units,omitempty"`
}
