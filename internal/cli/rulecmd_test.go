//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestADenyRuleForKeysCoversThoseWithSeveralSegments(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir).stderr.wait(t, "Try these, each in its own terminal")
	for flags, want := range map[string]string{
		"deny --action kv:read --address global::a::*":                  "subtree",
		"deny --action kv:write --address global::a::*":                 "subtree",
		"deny --action kv:read --address global::b::* --grammar strict": "strict",
		"allow --action kv:read --address global::c::*":                 "strict",
		"deny --address ga::demo":                                       "strict",
	} {
		rows := rowsOf(t, dir, strings.Fields("rule add "+flags+" --principal ag::demo::a::* --timeout 60s")...)
		if rows[0]["grammar"] != want {
			t.Errorf("%s: %v", flags, rows)
		}
	}
}
