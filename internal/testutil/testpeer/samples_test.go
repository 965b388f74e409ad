package testpeer

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

type nested[T any] struct{ Items []map[string]*T }

func TestBreaksAreReportedAndAdditionsAllowed(t *testing.T) {
	type renamed struct {
		Count int64 `json:"total"`
	}
	counted := JSON[nested[struct{ Count int64 }]]("k", "p")
	text := func(b []byte) []any { return Results(string(b)) }
	letter := Binary("k", "p", []byte("a"), text, "a")
	oneField, twoFields := Proto("k", "p", &wrapperspb.Int64Value{}), Proto("k", "p", &durationpb.Duration{})
	for name, c := range map[string]struct {
		released, current Message
		problem           string
	}{
		"added field":            {counted, JSON[nested[struct{ Added, Count int64 }]]("k", "p"), ""},
		"renamed tag":            {counted, JSON[nested[renamed]]("k", "p"), "$.Items[0].Items.Count"},
		"narrower type":          {counted, JSON[nested[struct{ Count int32 }]]("k", "p"), "cannot unmarshal"},
		"removed kind":           {Empty("old"), Empty("new"), "old request empty: the test lists no such message"},
		"new kind":               {Empty("old"), Empty("new"), "new request empty: the message has no sample"},
		"added protobuf field":   {oneField, twoFields, ""},
		"removed protobuf field": {twoFields, oneField, "the encoding is"},
		"changed encoder":        {letter, Binary("k", "p", []byte("b"), text, "a"), "the encoding is"},
		"changed decoder":        {letter, Binary("k", "p", []byte("a"), text, "b"), "decodes as"},
		"added constant":         {Constants("k", "p", 1, 2), Constants("k", "p", 1, 2, 3), ""},
		"renumbered constant":    {Constants("k", "p", 1, 2), Constants("k", "p", 1, 3, 2), "the encoding is"},
	} {
		err := compare([]sample{c.released.sample}, []Message{c.current})
		if (err == nil) != (c.problem == "") || err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("%s: got %v, want the problem %q", name, err, c.problem)
		}
	}
}
