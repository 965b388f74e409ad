package client

import (
	"testing"

	"github.com/google/uuid"
)

func TestMessageIDsAreRisingUUIDs(t *testing.T) {
	t.Parallel()
	last := ""
	for range 10_000 {
		text := newMessageID()
		id, err := uuid.Parse(text)
		if err != nil || id.Version() != 7 || id.Variant() != uuid.RFC4122 || text <= last {
			t.Fatalf("%s follows %s; error %v", text, last, err)
		}
		last = text
	}
}
