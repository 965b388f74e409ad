package machine_test

import (
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestReplySelectsAChoiceAsTextOrAsJSON(t *testing.T) {
	t.Parallel()
	question := &store.Question{Choices: []string{"yes", "no"}, Decisions: map[string]string{"edit": "yes", "deny": "no"}}
	const asJSON = "application/json"
	for _, c := range []struct {
		mediaType, data string
		want            machine.Selection // the zero value means that the reply is rejected
	}{
		{"", "yes", machine.Selection{Choice: "yes"}},
		{" Text/Plain ; charset=utf-8", "no", machine.Selection{Choice: "no"}},
		{asJSON, `{"choice":"no"}`, machine.Selection{Choice: "no"}},
		{asJSON, `{"choice":"no","note":"too dear"}`, machine.Selection{Choice: "no", Note: "too dear"}},
		{asJSON, `{"type":"edit","kind":"deny"}`, machine.Selection{Choice: "yes", Decision: `{"type":"edit","kind":"deny"}`}},
		{asJSON, `{"kind":"deny","why":1}`, machine.Selection{Choice: "no", Decision: `{"kind":"deny","why":1}`}},
		{mediaType: "", data: "Yes"},
		{mediaType: "text/html", data: "yes"},
		{mediaType: asJSON, data: "yes"},
		{mediaType: asJSON, data: `{"Type":"edit"}`},
		{mediaType: asJSON, data: `{"type":"other"}`},
		{mediaType: asJSON, data: `{"type":1,"kind":"edit"}`},
		{mediaType: asJSON, data: `{"choice":"yes","amount":5}`},
		{mediaType: asJSON, data: `{"choice":"yes","note":5}`},
		{mediaType: asJSON, data: "{\"choice\":\"yes\",\"note\":\"\xff\"}"},
	} {
		got, err := machine.Select(question, &aetherv1.StoredEvent{MediaType: c.mediaType, Data: []byte(c.data)})
		if c.want == (machine.Selection{}) {
			if clientCode(err) != wireerr.InvalidArgument {
				t.Errorf("%s: got %+v, %v", c.data, got, err)
			}
		} else if err != nil || *got != c.want {
			t.Errorf("%s: got %+v, %v", c.data, got, err)
		}
	}
}

func TestQuestionWithoutChoicesTakesAnyReply(t *testing.T) {
	t.Parallel()
	for _, question := range []*store.Question{nil, {Approvers: []string{"ann"}}} {
		if got, err := machine.Select(question, &aetherv1.StoredEvent{Data: []byte("anything")}); got != nil || err != nil {
			t.Errorf("%+v: got %+v, %v", question, got, err)
		}
	}
}

func TestRejectedReplyLearnsOfDecisionsOnlyIfThereAreAny(t *testing.T) {
	t.Parallel()
	for _, decisions := range []map[string]string{nil, {"edit": "yes"}} {
		question := &store.Question{Choices: []string{"yes"}, Decisions: decisions}
		_, err := machine.Select(question, &aetherv1.StoredEvent{})
		if err == nil || strings.Contains(err.Error(), "decision") != (decisions != nil) {
			t.Errorf("with the decisions %v: %v", decisions, err)
		}
	}
}

func TestJSONReplyIsLimitedInSize(t *testing.T) {
	t.Parallel()
	const choice = `{"choice":"yes"}`
	question := &store.Question{Choices: []string{"yes"}}
	for size, want := range map[int]wireerr.Code{machine.MaxQuestionData: "", machine.MaxQuestionData + 1: wireerr.PayloadTooLarge} {
		data := choice + strings.Repeat(" ", size-len(choice))
		if _, err := machine.Select(question, &aetherv1.StoredEvent{MediaType: "application/json", Data: []byte(data)}); clientCode(err) != want {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}

func TestRetryOfAJSONReplyIsRecognisedInItsStoredForm(t *testing.T) {
	t.Parallel()
	noted := &aetherv1.StoredEvent{Data: []byte("no"), Note: "too dear"}
	decided := &aetherv1.StoredEvent{Data: []byte("yes"), Decision: `{"type":"edit"}`}
	for _, c := range []struct {
		reply  string
		stored *aetherv1.StoredEvent
		want   bool
	}{
		{`{"choice":"no","note":"too dear"}`, noted, true},
		{`{"choice":"no"}`, noted, false},
		{`{"type":"edit"}`, decided, true},
		{`{"choice":"yes"}`, decided, false},
		{`no JSON`, &aetherv1.StoredEvent{}, false},
	} {
		if got := machine.StoredAs([]byte(c.reply), c.stored); got != c.want {
			t.Errorf("%s and %v: got %t", c.reply, c.stored, got)
		}
	}
}
