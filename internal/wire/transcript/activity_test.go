package transcript

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestToolAndUsageEventsAreNotPartOfTheAnswer(t *testing.T) {
	t.Parallel()
	for subtype, want := range map[string]bool{"tool-call": false, "tool-result": false, "usage": false, "other": true} {
		e := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: "application/vnd.aether." + subtype + "+json", Data: []byte("{}")}
		artifact, plain := new(Transcript).Add(e) != nil, len(Plain([]*aetherv1.StoredEvent{e})) == 1
		if artifact != want || plain != want {
			t.Errorf("%s: artifact %v, plain %v, want %v", subtype, artifact, plain, want)
		}
	}
}
