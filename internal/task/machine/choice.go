package machine

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Selection is what a reply says to a question with choices; see aether.v1.Question.
type Selection struct {
	Choice string
	// Note and Decision are empty for a plain choice.
	Note, Decision string
}

// Select returns the choice that a reply selects, or nil if the question takes any reply. q may be nil.
func Select(q *store.Question, reply *aetherv1.StoredEvent) (*Selection, error) {
	if q == nil || len(q.Choices) == 0 {
		return nil, nil
	}
	var s Selection
	switch essence, _, _ := strings.Cut(reply.GetMediaType(), ";"); strings.ToLower(strings.TrimSpace(essence)) {
	case "", "text/plain":
		s.Choice = string(reply.GetData())
	case "application/json":
		if len(reply.GetData()) > MaxQuestionData {
			return nil, wireerr.New(wireerr.PayloadTooLarge, "a choice with a note, or a decision, has at most %d bytes", MaxQuestionData)
		}
		s = selectByJSON(q, reply.GetData())
	}
	switch {
	case slices.Contains(q.Choices, s.Choice):
		return &s, nil
	case len(q.Decisions) > 0:
		return nil, wireerr.New(wireerr.InvalidArgument, "the reply must be one of the choices %q, or a JSON decision of the types %q",
			q.Choices, slices.Sorted(maps.Keys(q.Decisions)))
	}
	return nil, wireerr.New(wireerr.InvalidArgument, "the reply must be one of the choices %q", q.Choices)
}

// selectByJSON returns the zero value unless data is a decision, or a choice with at most a note.
func selectByJSON(q *store.Question, data []byte) Selection {
	// A struct would also match "Type", which the worker does not read.
	var members map[string]json.RawMessage
	err := json.Unmarshal(data, &members)
	if err != nil || !utf8.Valid(data) {
		return Selection{}
	}
	texts := map[string]string{}
	for _, name := range []string{"choice", "note", "type", "kind"} {
		if members[name] == nil {
			continue
		}
		var text string
		err := json.Unmarshal(members[name], &text)
		if err != nil {
			return Selection{}
		}
		texts[name] = text
	}
	if members["choice"] == nil {
		return Selection{Choice: q.Decisions[cmp.Or(texts["type"], texts["kind"])], Decision: string(data)}
	}
	delete(members, "note")
	if len(members) > 1 { // it may be meant as an edit, which the handler would not apply
		return Selection{}
	}
	return Selection{Choice: texts["choice"], Note: texts["note"]}
}

// StoredAs reports whether an input is the stored form of a JSON reply that selects a choice.
func StoredAs(reply []byte, input *aetherv1.StoredEvent) bool {
	if input.GetDecision() != "" {
		return input.GetDecision() == string(reply)
	}
	s := selectByJSON(&store.Question{}, reply)
	return s.Choice != "" && s == Selection{Choice: string(input.GetData()), Note: input.GetNote()}
}

// validDecisions reports whether a question's decisions are within the limits and match its choices.
func validDecisions(q *aetherv1.Question) bool {
	for name, choice := range q.GetDecisions() {
		if name == "" || len(name) > MaxText || !slices.Contains(q.GetChoices(), choice) {
			return false
		}
	}
	return len(q.GetDecisions()) <= maxChoices
}
