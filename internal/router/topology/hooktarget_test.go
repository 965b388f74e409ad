package topology

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

const repositoryTarget = "ag::gh-{/installation/id}::repo::{/repository/id}"

var hookTargets = map[string]struct{ valid, workspaceVaries bool }{
	"event::shop":                 {valid: true},
	"ag::shop::order::7":          {valid: true},
	"ag::shop::order::{/a}:{/b}":  {valid: true},
	"ag::shop::order::{/a::b~1c}": {valid: true},
	"event::{/a}":                 {valid: true, workspaceVaries: true},
	repositoryTarget:              {valid: true, workspaceVaries: true},

	"":                                {},
	"event::*":                        {},
	"tb::shop::order":                 {},
	"tu::shop::order::{/a}":           {},
	"us::{/a}::1":                     {},
	"{/a}::shop":                      {},
	"ag::shop::{/a}::1":               {},
	"ag::shop::order-{/a}::1":         {},
	"ag::shop::order":                 {},
	"ag::shop::order::{X-Delivery}":   {},
	"ag::shop::order::{subject}":      {},
	"ag::shop::order::{}":             {},
	"ag::shop::order::{/a":            {},
	"ag::shop::order::{{/a}}":         {},
	"ag::shop::order::{/a~2}":         {},
	"ag::shop::order::{/a}::{/extra}": {},
}

func TestFieldsStandOnlyInTheWorkspaceAndTheSpecifierOfAHookTarget(t *testing.T) {
	for text, want := range hookTargets {
		target, valid := ParseHookTarget(text)
		if valid != want.valid || target.WorkspaceVaries() != want.workspaceVaries {
			t.Errorf("%q: valid is %v, and the workspace varies: %v", text, valid, target.WorkspaceVaries())
		}
	}
}

func TestHookTargetTakesOnlyValidSegments(t *testing.T) {
	target, _ := ParseHookTarget(repositoryTarget)
	addressFor := func(installation, repository string) (address.Address, error) {
		return target.For([]byte(`{"installation": {"id": ` + installation + `}, "repository": {"id": ` + repository + `}}`))
	}
	for value, want := range map[string]string{`12345678901234567890`: "12345678901234567890", `"a:b"`: "a:b", `"{/installation/id}"`: "{/installation/id}"} {
		if to, err := addressFor("7", value); err != nil || to.String() != "ag::gh-7::repo::"+want {
			t.Errorf("%s: got %v, %v", value, to, err)
		}
	}
	for _, value := range []string{`""`, `null`, `true`, `{}`, `[1]`, `"a::b"`, `":a"`, `"a:"`, `"*"`, `"a b"`, `"\u0000"`, `"\ud800"`, `not JSON`} {
		if to, err := addressFor(value, "1"); err == nil || !strings.Contains(err.Error(), "{/") {
			t.Errorf("the installation %s: got %v, %v", value, to, err)
		}
		if to, err := addressFor("1", value); err == nil || !strings.Contains(err.Error(), "{/repository/id}") {
			t.Errorf("the repository %s: got %v, %v", value, to, err)
		}
	}
	// The value fits into a segment, but not together with the text before it.
	if to, err := addressFor(strings.Repeat("1", address.MaxSegmentBytes), "1"); err == nil {
		t.Errorf("got %v", to)
	}
}

// No value changes a part of the address in which the target has no field.
func FuzzHookTarget(f *testing.F) {
	for text := range hookTargets {
		f.Add(text, "w::other", "receiver0")
		f.Add(text, "receiver0", "1")
	}
	f.Fuzz(func(t *testing.T, text, a, b string) {
		target, valid := ParseHookTarget(text)
		if !valid {
			return
		}
		body, _ := json.Marshal(map[string]string{"a": a, "b": b})
		to, err := target.For(body)
		if err != nil {
			return
		}
		declared := strings.Split(hookField.ReplaceAllString(text, "{}"), "::")
		got := strings.Split(to.String(), "::")
		if len(got) != len(declared) || to.Workspace() != got[1] || target.WorkspaceVaries() != strings.Contains(declared[1], "{}") {
			t.Fatalf("%q has become %q", text, to)
		}
		for i, segment := range declared {
			mayVary := (i == 1 || i == 3) && strings.Contains(segment, "{}")
			if got[i] != segment && !mayVary {
				t.Fatalf("%q has become %q", text, to)
			}
		}
	})
}
