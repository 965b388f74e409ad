package backlog

import (
	"encoding/binary"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Sized is a message with what [store.Segment].Sizes knows about it.
type Sized struct {
	Message
	// Bytes is the size of its envelope. It is 0 if the message has not been measured, and the other fields are
	// then unknown.
	Bytes int
	// Workspace is the workspace in its envelope. Under an [AllEventsKey], it is that of the event's address.
	Workspace string
	// ByRetention is [envelope.View].ByRetention.
	ByRetention bool
}

// Describe returns what a segment records of a message.
func Describe(v *envelope.View, position int64) Sized {
	return Sized{
		Message: Message{Position: position, TimeMS: v.TimestampMS, ExpiresMS: v.ExpiresAtMS, Era: v.Era},
		Bytes:   len(v.Raw()), Workspace: string(v.Workspace), ByRetention: v.ByRetention,
	}
}

// The sizes have one unsigned varint for each message: its bytes, and these flags. If its workspace differs from
// that of the previous message, the length and the bytes of the name follow.
const (
	sizeCopied = 1 << iota
	sizeByRetention
	sizeNewWorkspace
	sizeFlagBits = iota
)

func (s *segment) addSize(m Sized) {
	head := uint64(m.Bytes) << sizeFlagBits
	if m.Copied {
		head |= sizeCopied
	}
	if m.ByRetention {
		head |= sizeByRetention
	}
	if m.Workspace == s.lastWorkspace {
		s.Sizes = binary.AppendUvarint(s.Sizes, head)
		return
	}
	s.Sizes = binary.AppendUvarint(s.Sizes, head|sizeNewWorkspace)
	s.Sizes = binary.AppendUvarint(s.Sizes, uint64(len(m.Workspace)))
	s.Sizes, s.lastWorkspace = append(s.Sizes, m.Workspace...), m.Workspace
}

// Encode returns the segment of some messages, which are ordered by position.
func Encode(address string, messages []Sized) store.Segment {
	s := segment{Segment: store.Segment{Address: address}}
	for _, m := range messages {
		s.add(m.Message)
		s.addSize(m)
	}
	return s.Segment
}

// Decode returns all messages of a segment. They count as not measured unless the sizes match the data, because
// a stored segment may have no sizes, or those of fewer messages.
func Decode(data, sizes []byte) ([]Sized, error) {
	messages, err := decode(nil, data, None, math.MaxInt64)
	list := make([]Sized, len(messages))
	matches := readSizes(list, sizes)
	if !matches {
		clear(list)
	}
	for i, m := range messages {
		m.Copied = list[i].Copied
		list[i].Message = m
	}
	return list, err
}

// readSizes fills a list from sizes, and reports whether they describe exactly that many messages.
func readSizes(list []Sized, sizes []byte) bool {
	name := ""
	for i := range list {
		head, n := binary.Uvarint(sizes)
		if n <= 0 {
			return false
		}
		sizes = sizes[n:]
		if head&sizeNewWorkspace != 0 {
			length, n := binary.Uvarint(sizes)
			if n <= 0 || length > uint64(len(sizes)-n) {
				return false
			}
			name, sizes = string(sizes[n:n+int(length)]), sizes[n+int(length):]
		}
		m := &list[i]
		m.Bytes, m.Workspace = int(head>>sizeFlagBits), name
		m.Copied, m.ByRetention = head&sizeCopied != 0, head&sizeByRetention != 0
	}
	return len(sizes) == 0
}

// hasCopies reports whether sizes mark a message as copied. It allocates nothing.
func hasCopies(sizes []byte) bool {
	for len(sizes) > 0 {
		head, n := binary.Uvarint(sizes)
		if n <= 0 || head&sizeCopied != 0 {
			return n > 0
		}
		sizes = sizes[n:]
		if head&sizeNewWorkspace != 0 {
			length, n := binary.Uvarint(sizes)
			if n <= 0 || length > uint64(len(sizes)-n) {
				return false
			}
			sizes = sizes[n+int(length):]
		}
	}
	return false
}

// AppendMessages appends the messages of a stored segment that lie above after and not above upTo.
func AppendMessages(list []Message, data, sizes []byte, after, upTo int64) ([]Message, error) {
	if !hasCopies(sizes) {
		return decode(list, data, after, upTo)
	}
	all, err := Decode(data, sizes)
	for _, m := range all {
		if m.Position > after && m.Position <= upTo {
			list = append(list, m.Message)
		}
	}
	return list, err
}
