package transcript

import (
	"encoding/json"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// FuzzEvents checks that no note or request of a client breaks the task that others read.
func FuzzEvents(f *testing.F) {
	for _, seed := range []string{
		`{"artifact":{"header":{"artifactId":"a","parts":[null]},"replace":true,"lastChunk":-1}}`, `{"status":{"state":"TASK_STATE_WORKING","message":{"parts":[null]}}}`,
		`{"message":{"parts":[{"text":"a"}]}}`, `{"message":{"parts":[null]}}`, `{"link":{}}`, `{"artifact":{"empty":true,"update":{"k":1}}}`, `{"metadata":{"k":1}}`, `null`, `{`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var x Transcript
		for _, e := range []*aetherv1.StoredEvent{
			{Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: RequestType, Data: data},
			{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: NoteType, Data: data},
			{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("a")},
			{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: jsonType, Data: data},
			{Kind: aetherv1.StoredEvent_KIND_STATUS, Status: aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, Seq: 5},
		} {
			x.Add(e)
		}
		encoded, err := json.Marshal(a2a.Task{History: x.History, Artifacts: x.Artifacts.List})
		var task a2a.Task
		if err != nil || json.Unmarshal(encoded, &task) != nil {
			t.Fatalf("the task is %s, %v", encoded, err)
		}
		for _, m := range task.History {
			for _, p := range m.Parts {
				if p == nil {
					t.Errorf("the task has a null part: %s", encoded)
				}
			}
		}
	})
}

func TestMissingParts(t *testing.T) {
	t.Parallel()
	var a Artifacts
	a.Add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("one ")})
	a.Add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("two")})
	for _, c := range []struct {
		whole, rest string
		ok          bool
	}{{"one two", "", true}, {"one two three", " three", true}, {"one", "", false}, {"other text", "", false}} {
		parts, ok := a.Missing(&a2a.Artifact{ID: mainOutput, Parts: a2a.ContentParts{a2a.NewTextPart(c.whole[:2]), a2a.NewTextPart(c.whole[2:])}})
		if rest := Text(&a2a.Message{Parts: parts}); ok != c.ok || rest != c.rest {
			t.Errorf("%q: got %q, %t", c.whole, rest, ok)
		}
	}
}
