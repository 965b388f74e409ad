package agentstate

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// Without its key, a repeated request would run its handler again.
func TestSavedRepliesMakeRoomForAStateAndKeepTheirKeys(t *testing.T) {
	text := func(size int) string { return `"` + strings.Repeat("x", size-len(`""`)) + `"` }
	const withoutPayload = `{"at":1800000000000,"key":"a2V5"}`
	withPayload := fmt.Sprintf(`{"at":1800000000000,"key":"a2V5","payload":%s}`, text(64<<10))
	stored := fmt.Sprintf(`{"version":1,"revision":1,"state":0,"replies":[%s]}`, withPayload)
	for size, want := range map[int]string{900 << 10: withPayload, maxContent: withoutPayload} {
		next, err := withState([]byte(stored), 1, []byte(text(size)))
		if err != nil {
			t.Fatalf("a state of %d bytes: %v", size, err)
		}
		var record struct{ State, Replies json.RawMessage }
		if err := json.Unmarshal(next, &record); err != nil {
			t.Fatal(err)
		}
		if len(next) > maxRecord || len(record.State) != size || string(record.Replies) != "["+want+"]" {
			t.Errorf("with a state of %d bytes, the record has %d, and the replies are %.80s", size, len(next), record.Replies)
		}
	}
}

func TestAnErasureEmptiesAMarkerAndOnlyFlagsARecord(t *testing.T) {
	for stored, want := range map[string]string{
		`{"version":1,"state":5}`:                           `{"state":5,"superseded":true,"version":1}`,
		`{"version":2,"user":"ann","moving":{"version":1}}`: `{"superseded":true,"user":"ann","version":2}`,
		`{"other":1}`: `{"other":1}`,
		`damaged`:     `damaged`,
	} {
		got := superseded([]byte(stored))
		if string(got) != want || hasMoved([]byte(stored)) || hasMoved(got) != strings.Contains(want, "ann") {
			t.Errorf("%s becomes %s, want %s; it has moved before: %t, and after: %t", stored, got, want, hasMoved([]byte(stored)), hasMoved(got))
		}
	}
}
