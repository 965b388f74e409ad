package wireerr

import (
	"strings"
	"sync/atomic"
)

// Counter counts refused requests by error code. The part that answers the client adds each
// refusal, so it counts once however many layers it passes. A Counter is safe for concurrent use,
// and a nil one counts nothing.
type Counter map[Code]*atomic.Uint64

// NewCounter returns a counter with every code of the table.
func NewCounter() Counter {
	c := Counter{}
	for code := range byCode {
		c[code] = new(atomic.Uint64)
	}
	return c
}

// Add counts one refusal. It ignores a code that is empty or not in the table.
func (c Counter) Add(code Code) {
	if n := c[code]; n != nil {
		n.Add(1)
	}
}

// Read returns the counts by code.
func (c Counter) Read() map[string]uint64 {
	counts := make(map[string]uint64, len(c))
	for code, n := range c {
		counts[string(code)] = n.Load()
	}
	return counts
}

// CodeIn returns the code in a result of [Error.Error], and "" for any other text.
func CodeIn(text string) Code {
	prefix, _, _ := strings.Cut(text, ":")
	if _, known := byCode[Code(prefix)]; !known {
		return ""
	}
	return Code(prefix)
}
