package client

import (
	"math"
	"testing"
)

func TestReplyToRejectsWhatIsNoQuestionID(t *testing.T) {
	t.Parallel()
	answer := &Answer{ID: "call"} // it has no connection, so nothing may be sent
	for _, id := range []uint64{0, math.MaxUint64} {
		for _, err := range []error{answer.ReplyTo(t.Context(), id, "yes"), answer.ReplyDataTo(t.Context(), id, "text/plain", nil)} {
			if CodeOf(err) != CodeInvalidArgument {
				t.Errorf("a reply to question %d: %v", id, err)
			}
		}
	}
}
