package transcript

import (
	"strings"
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

func TestOnlyAnUnapprovedToolHasCertainlyNotRun(t *testing.T) {
	t.Parallel()
	data := func(mediaType string) *aetherv1.StoredEvent {
		return &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: mediaType, Data: []byte(`{"id":"1"}`)}
	}
	question := func(data string) *aetherv1.StoredEvent {
		return &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_STATUS, Question: &aetherv1.Question{Data: []byte(data), Choices: []string{"approve", "deny"}}}
	}
	named := map[string]*aetherv1.StoredEvent{
		"call": data(ToolCallType), "result": data(ToolResultType), "usage": data(UsageType),
		"approval": question(`{"tool_call":{"id":"1"}}`), "question": question(""),
		"approve": {Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("approve")}, "deny": {Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("deny")},
	}
	for story, want := range map[string]bool{
		"usage question approve":         false,
		"call approval":                  false,
		"call approval deny result":      false,
		"call":                           true,
		"call question deny":             true,
		"approval approve":               true,
		"call approval approve":          true,
		"call result call approval deny": true,
	} {
		var events []*aetherv1.StoredEvent
		for name := range strings.FieldsSeq(story) {
			events = append(events, named[name])
		}
		if got := MayHaveRunTool(events); got != want {
			t.Errorf("%s: %t", story, got)
		}
	}
}
