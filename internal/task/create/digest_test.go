package create

import (
	"fmt"
	"testing"
)

// The stored keys and fingerprints are digests of texts in the format of this verb.
func TestTextsAreQuotedAsByTheirVerb(t *testing.T) {
	t.Parallel()
	for _, list := range [][]string{nil, {""}, {"a b", `"\`, "ü\x00\xff\U0001F600"}} {
		if got, want := string(appendQuoted(nil, list...)), fmt.Sprintf("%+q", list); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	for _, parameters := range []map[string]string{nil, {}, {"b": "ü", "a": ""}} {
		if got, want := parametersText(parameters), fmt.Sprintf("%+q", parameters); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
