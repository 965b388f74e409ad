package mcp

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

func TestAReplacedArtifactIsShownOnce(t *testing.T) {
	t.Parallel()
	call := &httpapi.Call{}
	for _, data := range []string{
		`{"artifact":{"header":{"artifactId":"sum"}}}`, "Total: ", `{"link":{}}`, "10",
		`{"artifact":{"header":{"artifactId":"greeting"}}}`, "Hello. ",
		`{"artifact":{"header":{"artifactId":"sum"},"replace":true}}`, "Total: 12",
		`{"artifact":{"header":{"artifactId":"sum"}}}`, " euros",
	} {
		e := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(data)}
		if data[0] == '{' {
			e.Kind, e.MediaType = aetherv1.StoredEvent_KIND_DATA, transcript.NoteType
		}
		call.Events = append(call.Events, e)
	}
	if _, view := show(call); view.Output != "Hello. Total: 12 euros" || len(view.Outputs) > 0 {
		t.Errorf("the output is %q and %q", view.Output, view.Outputs)
	}
}
