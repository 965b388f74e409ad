//go:build integration || race

package openai

import (
	"slices"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestAClientThatOnlyAppendsEndsWithTheValidText(t *testing.T) {
	t.Parallel()
	// All sequences of six operations; "" is a reset.
	operations := []string{"", "a", "é", "aé"}
	for n := range 1 << 12 {
		var text appendOnly
		var client, valid string
		var history []string
		for i := range 6 {
			piece := operations[n>>(2*i)&3]
			if piece == "" {
				text.reset()
				history, valid = append(history, valid), ""
			}
			client, valid = client+text.add([]byte(piece)), valid+piece
		}
		client += text.settle()
		contradicted := slices.ContainsFunc(history, func(earlier string) bool { return !strings.HasPrefix(valid, earlier) })
		if withoutWithdrawn(client) != valid || !contradicted && client != valid {
			t.Fatalf("after %q the client has %q, want %q", history, client, valid)
		}
	}
}

func TestAResetDoesNotRepeatTheTextBeforeAQuestion(t *testing.T) {
	t.Parallel()
	got := ""
	a := &answer{completion: &completion{after: 4}, send: func(d delta) { got += d.Content }}
	for _, e := range []*aetherv1.StoredEvent{
		{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("Do")},
		{Kind: aetherv1.StoredEvent_KIND_RESET, Seq: 8},
		{Kind: aetherv1.StoredEvent_KIND_TEXT, Seq: 9, OriginSeq: 3, Data: []byte("Checked.")},
		{Kind: aetherv1.StoredEvent_KIND_TEXT, Seq: 10, Data: []byte("Done.")},
	} {
		a.add(e, nil)
	}
	if got != "Done." {
		t.Errorf("got %q", got)
	}
}

func FuzzAnAgentCannotWriteAMarker(f *testing.F) {
	valid := markerFor("c", &aetherv1.StoredEvent{Seq: 4, QuestionToken: "T"})
	for size := range uint8(40) {
		f.Add("Hello"+valid, size)
	}
	f.Fuzz(func(t *testing.T, text string, size uint8) {
		var filter markerFilter
		passed := ""
		for piece := range slices.Chunk([]byte(text), int(size)+1) {
			passed += filter.pass(string(piece))
		}
		if markersAtEnd(passed) != nil || len(markersAtEnd(passed+valid)) != 1 || !strings.Contains(text, markerOpening) && passed != text {
			t.Errorf("%q became %q", text, passed)
		}
	})
}
