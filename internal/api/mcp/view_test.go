package mcp

import (
	"fmt"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

func TestAQuestionShowsItsDataChoicesAndApprovers(t *testing.T) {
	t.Parallel()
	result, view := show(&httpapi.Call{Phase: store.PhaseAsking, Events: []*aetherv1.StoredEvent{{
		Kind: aetherv1.StoredEvent_KIND_STATUS, Seq: 7, Data: []byte("Pay?"),
		Question: &aetherv1.Question{MediaType: jsonType, Data: []byte(`{"sum":5}`), Choices: []string{"yes", "no"}, Approvers: []string{"boss"}},
	}}})
	if got := fmt.Sprint(view.QuestionID, " ", view.QuestionData, view.Choices, view.Approvers); got != `7 {"sum":5}[yes no] [boss]` {
		t.Errorf("the structured result has %s", got)
	}
	for _, want := range []string{"Pay?", `{"sum":5}`, `["yes" "no"]`, `["boss"]`} {
		if text := result.Content[0].(*sdk.TextContent).Text; !strings.Contains(text, want) {
			t.Errorf("the content lacks %s: %s", want, text)
		}
	}
}

func TestACallThatIsQueuedAgainShowsTheReason(t *testing.T) {
	t.Parallel()
	if _, view := show(&httpapi.Call{Phase: store.PhaseWorking, QueueReason: "the agent is paused"}); view.Reason != "the agent is paused" {
		t.Errorf("the reason is %q", view.Reason)
	}
}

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
