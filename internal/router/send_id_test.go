package router

import (
	"testing"

	"github.com/google/uuid"
)

// An id is a version 7 UUID with its time.
func TestNewID(t *testing.T) {
	t.Parallel()
	const ms = 1_700_000_000_123
	seen := map[string]bool{}
	last := ""
	for i := range int64(1000) {
		text := newID(ms + i)
		id, err := uuid.Parse(text)
		if err != nil || id.Version() != 7 || id.Variant() != uuid.RFC4122 || seen[text] || text <= last {
			t.Fatalf("%s after %s: %v", text, last, err)
		}
		if sec, nsec := id.Time().UnixTime(); sec*1000+nsec/1_000_000 != ms+i {
			t.Fatalf("%s is of %d s, %d ns", text, sec, nsec)
		}
		seen[text], last = true, text
	}
}
