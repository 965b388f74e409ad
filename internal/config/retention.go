package config

import (
	"math"
	"time"
)

const conversationRetentionKey = "conversations.retention"

// ConversationRetention returns how long an idle conversation is kept, which may be [Forever]. ofPeople applies to
// those of users and end users.
func (c *Config) ConversationRetention() (ofPeople, ofOthers time.Duration) {
	if c.Conversations.Retention < 0 {
		return Forever, c.Tasks.Retention
	}
	return c.Conversations.Retention, c.Conversations.Retention
}

// warnOfLongCompletedRetention reports a value that has no effect. It is no error, because gateway init writes the
// key, and its operator may lower tasks.retention alone.
func (c *Config) warnOfLongCompletedRetention() {
	const key = "tasks.completed_retention"
	if c.Tasks.CompletedRetention > c.Tasks.Retention {
		text := "it exceeds tasks.retention, so completed tasks are deleted after " + FormatDuration(c.Tasks.Retention) + "; raise tasks.retention to keep them longer"
		c.warnings = append(c.warnings, Problem{Key: key, Source: c.sources[key], Text: text})
	}
}

// RetentionValues returns the values of the [Key.Remembered] keys, in nanoseconds or bytes.
func (c *Config) RetentionValues() map[string]int64 {
	values := map[string]int64{}
	for i := range table {
		if k := &table[i]; k.Remembered {
			values[k.Name] = *c.number(k)
		}
	}
	return values
}

// RetentionChange is a key for which the store's value has replaced the configuration's.
type RetentionChange struct {
	Key, Configured, Remembered string
	// KeepsMore reports that the remembered value keeps some data that the configured one deletes.
	KeepsMore bool
}

// ApplyRetention gives the [Key.Remembered] keys the values by which the gateway deletes data. A key that
// is set takes the remembered value, which is that of the last gateway that has started with it. Any other
// key takes the remembered value or its default, whichever keeps more.
func (c *Config) ApplyRetention(remembered map[string]int64) (changes []RetentionChange) {
	for i := range table { // tasks.retention precedes the key whose default it is
		k := &table[i]
		value, found := remembered[k.Name]
		if !found || !k.Remembered {
			continue
		}
		if !c.IsSet(k.Name) {
			_ = assign(k, k.field(c), k.DefaultIn(c.Mode)) // undoes an earlier call; Load has checked the default
		}
		own := c.number(k)
		limitsPeople := k.Name == conversationRetentionKey && value < 0 && *own >= 0 && *own != int64(Forever)
		keepsMore := limitsPeople || c.extent(k, value) > c.extent(k, *own)
		if value == *own || !keepsMore && !c.IsSet(k.Name) {
			continue
		}
		configured := c.text(k)
		*own = value
		changes = append(changes, RetentionChange{Key: k.Name, Configured: configured, Remembered: c.text(k), KeepsMore: keepsMore})
	}
	return changes
}

// number returns the field of a size or a duration.
func (c *Config) number(k *Key) *int64 {
	if k.Type == TypeSize {
		return (*int64)(k.field(c).(*Size))
	}
	return (*int64)(k.field(c).(*time.Duration))
}

// extent orders the values of a retention by how much they keep.
func (c *Config) extent(k *Key, value int64) int64 {
	switch {
	case k.ZeroOff && value == 0:
		return math.MaxInt64
	case k.Auto && value < 0:
		return int64(c.Tasks.Retention)
	}
	return value
}
