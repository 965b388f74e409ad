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
