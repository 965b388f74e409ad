package backlog

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// Message is what the index knows about one message.
type Message struct {
	Position int64
	// TimeMS is when the message was sent. ExpiresMS is 0 if it never expires.
	TimeMS, ExpiresMS int64
	// Era is the generation of the message's workspace.
	Era uint32
	// Duplicate reports that the log has the same message at an earlier position.
	Duplicate bool
	// Copied reports that the store has got a copy of the message.
	Copied bool
}

// segmentMessages bounds the messages of a segment.
const segmentMessages = 1024

// A message is encoded as the differences of its position and time from the previous
// message, then its era and flags, then its time to live if it has one. That usually takes
// three bytes.
const (
	flagDuplicate = 1 << iota
	flagExpires
	flagBits = iota
)

var errSegment = errors.New("backlog: a segment is malformed")

// segment is a [store.Segment] that is being written.
type segment struct {
	store.Segment
	lastMS        int64
	lastWorkspace string
	previous      *segment // of the same address and batch
}

func (s *segment) add(m Message) {
	flags := uint64(m.Era) << flagBits
	if m.Duplicate {
		flags |= flagDuplicate
	}
	if m.ExpiresMS != 0 {
		flags |= flagExpires
	}
	s.Data = binary.AppendVarint(s.Data, m.Position-s.Last)
	s.Data = binary.AppendVarint(s.Data, m.TimeMS-s.lastMS)
	s.Data = binary.AppendVarint(s.Data, int64(flags))
	if m.ExpiresMS != 0 {
		s.Data = binary.AppendVarint(s.Data, m.ExpiresMS-m.TimeMS)
	}
	if s.Messages == 0 {
		s.First = m.Position
	}
	s.Messages, s.Last, s.lastMS = s.Messages+1, m.Position, m.TimeMS
}

// decode appends the messages of a segment that lie above after and not above upTo.
func decode(list []Message, data []byte, after, upTo int64) ([]Message, error) {
	// A page has up to 65,536 messages, and append would grow it by only a quarter at a time.
	if most := len(data) / 3; cap(list)-len(list) < most {
		list = slices.Grow(list, max(most, len(list)))
	}
	malformed := false
	next := func() int64 {
		v, n := binary.Varint(data)
		if n <= 0 {
			malformed = true
			return 0
		}
		data = data[n:]
		return v
	}
	for m := (Message{}); len(data) > 0; {
		m = Message{Position: m.Position + next(), TimeMS: m.TimeMS + next()}
		flags := next()
		m.Era, m.Duplicate = uint32(flags>>flagBits), flags&flagDuplicate != 0
		if flags&flagExpires != 0 {
			m.ExpiresMS = m.TimeMS + next()
		}
		if malformed {
			return nil, errSegment
		}
		if m.Position > after && m.Position <= upTo {
			list = append(list, m)
		}
	}
	return list, nil
}

// above returns the part of the segment after a position.
func (s *segment) above(position int64) store.Segment {
	if s.First > position {
		return s.Segment
	}
	messages, _ := Decode(s.Data, s.Sizes) // this process encoded the data
	rest := Encode(s.Address, slices.DeleteFunc(messages, func(m Sized) bool { return m.Position <= position }))
	rest.Workspace = s.Workspace
	return rest
}
