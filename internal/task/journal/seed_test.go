package journal

import (
	"encoding/json"
	"os"
	"testing"
)

func TestSeedsMatchTheVectors(t *testing.T) {
	var vectors struct {
		Seeds []struct {
			Parent   string   `json:"parent"`
			Identity []string `json:"identity"`
			Expect   string   `json:"expect"`
		} `json:"seeds"`
	}
	text, err := os.ReadFile("../../../testdata/journal.json")
	if err == nil {
		err = json.Unmarshal(text, &vectors)
	}
	if err != nil || len(vectors.Seeds) == 0 {
		t.Fatal("no vectors:", err)
	}
	for _, v := range vectors.Seeds {
		if got := DeriveSeed(v.Parent, v.Identity...); got != v.Expect {
			t.Errorf("%q: got %s, want %s", v.Identity, got, v.Expect)
		}
	}
}
