package policy_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestCompileRejectsInvalidRules(t *testing.T) {
	t.Parallel()
	good := rule("deny", "ag::w::i::s", "send", "ga::w", "strict")
	if _, err := policy.Compile(good); err != nil {
		t.Fatal(err)
	}
	deep := strings.Repeat("a::", 20) + "a"
	cases := []struct {
		field  string
		change func(*store.Rule)
	}{
		{"effect", func(r *store.Rule) { r.Effect = "" }},
		{"effect", func(r *store.Rule) { r.Effect = "Deny" }},
		{"action", func(r *store.Rule) { r.Action = "publish" }},
		{"action", func(r *store.Rule) { r.Action = "unknown" }},
		{"grammar", func(r *store.Rule) { r.Grammar = "" }},
		{"grammar", func(r *store.Rule) { r.Grammar = "segmented" }},
		{"principal", func(r *store.Rule) { r.Principal = "" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::::i::s" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::w::" }},
		{"principal", func(r *store.Rule) { r.Principal = "::w" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::w::i::s*" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::w::i::#" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::w::i::>" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::w::i::a b" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag:::w" }},
		{"principal", func(r *store.Rule) { r.Principal = "agent::w::i::s" }},
		{"principal", func(r *store.Rule) { r.Principal = "ga::w" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::\xff" }},
		{"principal", func(r *store.Rule) { r.Principal = "ag::" + strings.Repeat("x", 129) }},
		{"principal", func(r *store.Rule) { r.Principal = strings.Repeat("*::", 86) + "*" }},
		{"principal", func(r *store.Rule) { r.Principal = deep }},
		{"address", func(r *store.Rule) { r.Address = "" }},
		{"address", func(r *store.Rule) { r.Address = "GA::w" }},
		{"address", func(r *store.Rule) { r.Address = "orc::i::s" }},
		{"address", func(r *store.Rule) { r.Address = "/etc/passwd" }},
		{"address", func(r *store.Rule) { r.Address = "ga::w; drop table rules" }},
		{"address", func(r *store.Rule) { r.Address = "ga.w" }},
		{"note", func(r *store.Rule) { r.Note = strings.Repeat("x", policy.MaxNote+1) }},
		{"note", func(r *store.Rule) { r.Note = "two\nlines" }},
		{"note", func(r *store.Rule) { r.Note = "a\x7f" }},
		{"created_by", func(r *store.Rule) { r.CreatedBy = "\xff" }},
	}
	for _, c := range cases {
		r := good
		c.change(&r)
		_, err := policy.Compile(r)
		var bad *policy.InvalidError
		if !errors.As(err, &bad) || bad.Field != c.field {
			t.Errorf("%+v: %v, want the %s rejected", r, err, c.field)
			continue
		}
		if len(err.Error()) > 400 {
			t.Errorf("%d bytes of error: %v", len(err.Error()), err)
		}
	}
}

// Names that look like SQL or paths are ordinary names.
func TestCompileAcceptsOddNames(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"';drop-table-rules;--", "../../etc/passwd", "$1", "%s", "ünï", "a:b", "-", "receiver"} {
		r := compiled(t, 1, rule("deny", "ag::w::i::"+name, "send", "ag::w::"+name+"::*", "strict"))
		if !r.Matches("ag::w::i::"+name, acl.ActionSend, "ag::w::"+name+"::s") {
			t.Errorf("%q is not matched", name)
		}
		for _, other := range []string{name + "x", "x" + name, strings.ToUpper(name) + "'"} {
			if r.Matches("ag::w::i::"+other, acl.ActionSend, "ag::w::"+name+"::s") {
				t.Errorf("%q is matched by %q", other, name)
			}
		}
	}
	// Targets that are not addresses may have any prefix.
	compiled(t, 1, rule("deny", "*::*", "kv:read", "workspace::prod::secrets", "subtree"))
}

func TestCompileAcceptsTextsAtTheirLimits(t *testing.T) {
	t.Parallel()
	segment := strings.Repeat("x", 126)
	longest := "::" + segment + "::" + segment
	r := rule("deny", "wfe::1", "kv:read", "k"+longest[:policy.MaxPattern-1], "strict")
	r.Note, r.CreatedBy = strings.Repeat("n", policy.MaxNote), "Ann Lee"
	compiled(t, 1, r)
	r.Address += "x"
	if _, err := policy.Compile(r); err == nil {
		t.Errorf("a pattern of %d characters is accepted", len(r.Address))
	}
}

func TestARejectionSaysWhatIsExpected(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"deny wfe::1 publish ga::w":     `the rule's action is "publish"; expected one of send, observe, kv:read,`,
		"deny agent::w send ga::w":      `the rule's principal begins with "agent"; expected ag, tu, ta, us, sv, br, orc, wfe, metrics or *`,
		"deny wfe::1 observe pool::w":   `the rule's address begins with "pool"; expected ag,`,
		"deny wfe::\xff send ga::w":     "the rule's principal is not valid UTF-8",
		"deny us::ann::1 call tb::w::i": `the rule's principal is "us::ann::1"; a call rule names all windows of a user`,
	} {
		if _, err := policy.Compile(ruleOf(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestAnAddressPatternCoversASubtreeOfAddresses(t *testing.T) {
	t.Parallel()
	if p := patternOf(t, "ag::shop::*"); !p.Match("ag::shop::a::1") || p.Match("ag::lab::a::1") {
		t.Errorf("%s matches other addresses than those of its workspace", p)
	}
	_, err := policy.AddressPattern("scope", "orc::*")
	if bad, ok := errors.AsType[*policy.InvalidError](err); !ok || bad.Field != "scope" {
		t.Errorf("the error is %v", err)
	}
}

func FuzzCompile(f *testing.F) {
	f.Add("deny", "ag::w::i::*", "send", "ga::w", "strict")
	f.Add("allow", "*::*", "kv:read", "x::y", "subtree")
	f.Fuzz(func(t *testing.T, effect, principal, action, address, grammar string) {
		r, err := policy.Compile(rule(effect, principal, action, address, grammar))
		if err != nil {
			var bad *policy.InvalidError
			if !errors.As(err, &bad) || r != nil {
				t.Fatalf("%v, %v", r, err)
			}
			return
		}
		policy.Warnings(r, []*policy.Rule{r})
		s := policy.NewSet([]*policy.Rule{r})
		parsed, _ := acl.ParseAction(action)
		if got, want := s.EffectOn(principal, parsed, address) != acl.NoEffect, r.Matches(principal, parsed, address); got != want {
			t.Fatalf("the tree says %v, the patterns %v", got, want)
		}
		if grammar != "strict" && grammar != "subtree" {
			t.Fatalf("the grammar %q is accepted", grammar)
		}
	})
}
