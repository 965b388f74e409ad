package journal

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// vectors are the examples of the specification, which all SDKs share.
type vectors struct {
	Digests []struct {
		Parts  []string
		Expect string
	}
	StepKeys  []struct{ Call, Name, Expect string } `json:"step_keys"`
	Questions []struct {
		Text, Expect       string
		Data               json.RawMessage
		Choices, Approvers []string
	}
	Folds []struct {
		Why     string
		Entries []json.RawMessage
		Expect  folded
	}
	StrictFolds []struct {
		Why     string
		Entries []json.RawMessage
		Expect  strictlyFolded
	} `json:"strict_folds"`
}

type strictlyFolded struct {
	Version, Strikes            int
	Required, Outcomes, Results []string
}

type folded struct {
	Order, Strikes        int
	Results, Loose, Stale []string
	Unanswered            map[string]string
	Timers                map[string]int64
}

func readVectors(t *testing.T) (v vectors) {
	data, err := os.ReadFile("../../../testdata/journal.json")
	if err == nil {
		err = json.Unmarshal(data, &v)
	}
	if err != nil || min(len(v.Digests), len(v.StepKeys), len(v.Questions), len(v.Folds), len(v.StrictFolds)) == 0 {
		t.Fatalf("the vectors are incomplete: %v", err)
	}
	return v
}

func TestIdentitiesMatchTheVectors(t *testing.T) {
	v := readVectors(t)
	for _, c := range v.Digests {
		if got := Digest(c.Parts...); got != c.Expect {
			t.Errorf("%+v: got %s", c, got)
		}
	}
	for _, c := range v.StepKeys {
		if got := StepKey(c.Call, c.Name); got != c.Expect {
			t.Errorf("%+v: got %s", c, got)
		}
	}
	for _, c := range v.Questions {
		q := &aetherv1.Question{Choices: c.Choices, Approvers: c.Approvers}
		if string(c.Data) != "null" {
			q.MediaType, q.Data = "application/json", c.Data
		}
		if got, _ := QuestionName("", c.Text, q); got != c.Expect {
			t.Errorf("%q with %s: got %s, want %s", c.Text, c.Data, got, c.Expect)
		}
	}
}

func TestFoldsMatchTheVectors(t *testing.T) {
	for _, c := range readVectors(t).Folds {
		o := fold(t, c.Entries)
		got := folded{
			Order: len(o.entries), Strikes: o.strikes, Unanswered: o.unanswered, Timers: map[string]int64{},
			Results: slices.Sorted(maps.Keys(o.results)), Stale: slices.Sorted(maps.Keys(o.stale)),
		}
		for _, e := range o.loose {
			got.Loose = append(got.Loose, e.GetId())
		}
		for id, begin := range o.begins {
			if typeOf(id).isTimer() {
				got.Timers[id] = begin.GetAtMs()
			}
		}
		if fmt.Sprint(got) != fmt.Sprint(c.Expect) {
			t.Errorf("%s\n got %+v\nwant %+v", c.Why, got, c.Expect)
		}
	}
}

func TestStrictFoldsMatchTheVectors(t *testing.T) {
	for _, c := range readVectors(t).StrictFolds {
		o := fold(t, c.Entries)
		got := strictlyFolded{Version: o.version, Strikes: o.strikes, Required: o.requiredIDs(), Results: slices.Sorted(maps.Keys(o.results))}
		for _, e := range slices.Concat(o.entries, o.loose) {
			if isOutcome(e) {
				got.Outcomes = append(got.Outcomes, e.GetId())
			}
		}
		slices.Sort(got.Outcomes)
		if fmt.Sprint(got) != fmt.Sprint(c.Expect) {
			t.Errorf("%s\n got %+v\nwant %+v", c.Why, got, c.Expect)
		}
	}
}

func fold(t *testing.T, entries []json.RawMessage) *order {
	o := newOrder()
	for _, encoded := range entries {
		e := &entry{}
		if err := protojson.Unmarshal(encoded, e); err != nil {
			t.Fatal(err)
		}
		o.apply(e)
	}
	return o
}
