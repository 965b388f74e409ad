package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestParentShowsAChildsQuestionWithTheModelsToolCallID(t *testing.T) {
	t.Parallel()
	const asked = `{"id":"task","arguments":{"id":"task"}}`
	longest := textOfSize(machine.MaxText)
	for id, want := range map[string]string{
		`call "1"`:    `{"id":"call \"1\"","arguments":{"id":"task"}}`,
		longest:       `{"id":"` + longest + `","arguments":{"id":"task"}}`,
		longest + "x": asked,
		"":            asked,
	} {
		child := newCall(withSpec(store.Spec{Metadata: map[string]string{"aether/tool-call-id": id}}))
		question := &store.Question{Data: []byte(asked), Approvers: []string{"ann"}}
		if shown := machine.QuestionForParent(question, child); string(shown.Data) != want || !shown.Restricted() || string(question.Data) != asked {
			t.Errorf("with the id %q, the parent shows %s, and the child %s", id, shown.Data, question.Data)
		}
		if shown := machine.QuestionForParent(nil, child); shown != nil {
			t.Errorf("a plain question has become %+v", shown)
		}
	}
}
