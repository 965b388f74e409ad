package subject

import "math/bits"

// maxClasses is the number of distinct patterns that get a bit in the mask. Further patterns
// are matched separately for each reader.
const maxClasses = 64

// Classes holds the distinct patterns of an address's readers, so that each pattern is matched
// once per message, however many readers share it. The zero value is ready to use. It is not
// safe for concurrent use; the lock that orders the address's messages guards it. The readers'
// filters bound its size.
type Classes struct {
	used  uint64 // the bits in use
	slots []class
	bits  map[string]int // by the pattern's text
}

type class struct {
	pattern *Pattern
	readers int
}

// Interest is a reader's filter, expressed in the classes of an address. The zero value
// matches nothing.
type Interest struct {
	everything bool
	mask       uint64
	rest       []*Pattern // the patterns without a bit
}

// Matched is the result of matching one message against the classes. It aliases the subject,
// and is valid until the classes change.
type Matched struct {
	mask    uint64
	subject []byte
}

// Mask returns the bits of the reader's patterns, and whether the reader matches everything.
func (i *Interest) Mask() (mask uint64, everything bool) { return i.mask, i.everything }

// Rest returns the reader's patterns that have no bit. The caller must not modify them.
func (i *Interest) Rest() []*Pattern { return i.rest }

// Mask returns the bits of the patterns that match the message.
func (m Matched) Mask() uint64 { return m.mask }

// Join adds a reader. The caller must later pass the result to Leave.
func (c *Classes) Join(f *Filter) Interest {
	if f == nil {
		return Interest{everything: true}
	}
	var i Interest
	for _, p := range f.patterns {
		if bit, ok := c.acquire(p); ok {
			i.mask |= 1 << bit
		} else {
			i.rest = append(i.rest, p)
		}
	}
	return i
}

// acquire counts another reader of a pattern. ok is false if no bit is free.
func (c *Classes) acquire(p *Pattern) (bit int, ok bool) {
	if bit, ok = c.bits[p.text]; ok {
		c.slots[bit].readers++
		return bit, true
	}
	if bit = bits.TrailingZeros64(^c.used); bit >= maxClasses {
		return 0, false
	}
	if c.bits == nil {
		c.bits = map[string]int{}
	}
	if bit == len(c.slots) {
		c.slots = append(c.slots, class{})
	}
	c.slots[bit] = class{p, 1}
	c.bits[p.text] = bit
	c.used |= 1 << bit
	return bit, true
}

// Leave removes a reader.
func (c *Classes) Leave(i Interest) {
	for mask := i.mask; mask != 0; mask &= mask - 1 {
		bit := bits.TrailingZeros64(mask)
		s := &c.slots[bit]
		s.readers--
		if s.readers == 0 {
			delete(c.bits, s.pattern.text)
			c.used &^= 1 << bit
			s.pattern = nil
		}
	}
}

// Match matches all classes against a message's subject, which may be empty. It does not allocate.
func (c *Classes) Match(s []byte) Matched {
	m := Matched{subject: s}
	for used := c.used; used != 0; used &= used - 1 {
		bit := bits.TrailingZeros64(used)
		if c.slots[bit].pattern.MatchBytes(s) {
			m.mask |= 1 << bit
		}
	}
	return m
}

// Takes reports whether the reader's filter matches the message. It does not allocate.
func (i *Interest) Takes(m Matched) bool {
	if i.everything || i.mask&m.mask != 0 {
		return true
	}
	for _, p := range i.rest {
		if p.MatchBytes(m.subject) {
			return true
		}
	}
	return false
}
