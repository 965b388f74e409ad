package backlog

import (
	"bytes"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// None is the position before the first.
const None int64 = -1

// before and endOf return the positions that enclose the entry at an offset.
func before(offset uint64) int64 { return int64(streams.At(offset, 0)) - 1 }
func endOf(offset uint64) int64  { return before(offset + 1) }

func offsetOf(position int64) uint64 { return streams.Position(max(position, 0)).Offset() }

// Contents collects what the index needs from the envelopes of one entry. The zero value is
// empty. It refers to the entry's bytes until [Index.Append] has taken it.
type Contents struct {
	// Damaged reports that a part of the entry cannot be read.
	Damaged bool

	timeMS   int64 // of the last envelope
	messages []addressed
	ids      []byte // the hashes of the message ids, also of broadcasts
}

type addressed struct {
	Message
	address, workspace []byte
	bytes              int
	byRetention        bool
}

// Add adds the entry's next envelope.
func (c *Contents) Add(v *envelope.View, position int64, duplicate bool) {
	c.timeMS = v.TimestampMS
	if v.Kind <= envelope.Progress && len(v.MessageID) > 0 {
		c.ids = appendIDHash(c.ids, v.MessageID)
	}
	if v.Kind <= envelope.Progress && !v.NoConsumers && keepsBacklog(v.Topic) {
		m := Message{Position: position, TimeMS: v.TimestampMS, ExpiresMS: v.ExpiresAtMS, Era: v.Era, Duplicate: duplicate}
		c.messages = append(c.messages, addressed{m, v.Topic, v.Workspace, len(v.Raw()), v.ByRetention})
	}
}

func (c *Contents) reset() {
	clear(c.messages)
	*c = Contents{messages: c.messages[:0], ids: c.ids[:0]}
}

// keepsBacklog reports whether an address is exclusive or a pool. It runs for every message,
// so it does not parse the address.
func keepsBacklog(address []byte) bool {
	prefix, _, _ := bytes.Cut(address, []byte{':'})
	switch string(prefix) {
	case "ag", "tu", "ta", "tb", "us", "sv", "br", "event":
		return true
	}
	return false
}
