package topology

import "time"

// OnLag is the policy for a reader that falls off the end of a ring.
type OnLag string

// The values; the first is the default.
const (
	DropOldest OnLag = "drop_oldest"
	Disconnect OnLag = "disconnect"
)

// OnFull is the policy for a job whose pool's queue is full.
type OnFull string

// The values; the first is the default.
const (
	Block      OnFull = "block"
	DropNewest OnFull = "drop_newest"
)

// AckMode selects whose acks decide a tracked send.
type AckMode string

// The values; the first is the default.
const (
	First AckMode = "first"
	All   AckMode = "all"
)

// Tracking selects whether AckMode applies to a send that asks for tracking without a mode.
type Tracking string

// The values; the first is the default.
const (
	Disabled Tracking = "disabled"
	Auto     Tracking = "auto"
)

// Ack configures a topic's tracked sends.
type Ack struct {
	Mode     AckMode
	Tracking Tracking
	// MaxInFlight bounds one sender's tracked sends without an outcome.
	MaxInFlight int
	// Timeout applies to a send that sets none.
	Timeout time.Duration
}

// Settings are the options of a topic; see [Defaults].
type Settings struct {
	// Queue bounds the queued jobs of a pool, Ring the buffered messages of a shared address, and
	// Bytes the size of either.
	Queue, Ring int
	Bytes       int64
	OnLag       OnLag
	OnFull      OnFull
	Ack         Ack
	// MaxAge is how long a message can be delivered; 0 means as long as the log has it.
	MaxAge time.Duration
	// Durable makes a pool keep its jobs without workers.
	Durable bool
	Retry   Retry
}

// DropsNewest reports whether a pool's full queue drops a new job.
func (s *Settings) DropsNewest() bool { return s.OnFull == DropNewest }

// Retry is a declared retry policy. A zero field is not declared.
type Retry struct {
	MaxAttempts, MaxCrashes int
	InitialDelay, MaxDelay  time.Duration
}

// The defaults and the bounds of a declared topic.
const (
	DefaultMessages    = 128
	DefaultBytes       = 4 << 20
	DefaultMaxInFlight = 1024
	DefaultTimeout     = 30 * time.Second

	MaxMessages = 1 << 20
	MinBytes    = 64 << 10
	MaxBytes    = 1 << 30
	MaxInFlight = 1 << 20
	MaxTimeout  = time.Hour

	MaxAttempts   = 10_000
	MaxRetryDelay = time.Hour
)

// Defaults returns the settings of a declared topic without options.
func Defaults() Settings {
	return Settings{
		Queue: DefaultMessages, Ring: DefaultMessages, Bytes: DefaultBytes, OnLag: DropOldest, OnFull: Block,
		Ack: Ack{Mode: First, Tracking: Disabled, MaxInFlight: DefaultMaxInFlight, Timeout: DefaultTimeout},
	}
}
