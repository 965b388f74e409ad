package policy

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

const (
	// MaxPattern is the maximum length of a pattern, in characters.
	MaxPattern = address.MaxRunes
	// MaxNote is the maximum size of a rule's note and creator, in bytes.
	MaxNote = 256
	// DefaultLimit is the default maximum number of rules.
	DefaultLimit = 10_000
)

// Rule is a validated and compiled rule. It is immutable.
type Rule struct {
	store.Rule
	effect             acl.Effect
	action             acl.Action
	principal, address *subject.Pattern
	agent              agent  // only of a call rule
	role               string // only of a call rule for a role
}

// InvalidError describes an invalid rule.
type InvalidError struct {
	// Field is one of effect, principal, action, address, grammar, created_by and note.
	Field string
	// Reason continues a sentence that starts with the field's name.
	Reason string
}

func (e *InvalidError) Error() string { return "the rule's " + e.Field + " " + e.Reason }

func invalid(field, reason string, args ...any) error {
	return &InvalidError{field, fmt.Sprintf(reason, args...)}
}

// Compile validates and compiles a rule. The error is an [*InvalidError].
func Compile(r store.Rule) (*Rule, error) {
	c := &Rule{Rule: r}
	var ok bool
	c.effect, ok = acl.ParseEffect(r.Effect)
	if !ok {
		return nil, invalid("effect", "is %.32q; expected allow or deny", r.Effect)
	}
	c.action, ok = acl.ParseAction(r.Action)
	if !ok {
		return nil, invalid("action", "is %.32q; expected one of %s", r.Action, actionList())
	}
	g, _ := subject.ParseGrammar(r.Grammar)
	if g != subject.Strict && g != subject.Subtree {
		return nil, invalid("grammar", "is %.32q; expected strict or subtree", r.Grammar)
	}
	err := c.parseRole()
	if err != nil {
		return nil, err
	}
	principal := r.Principal
	if c.action == acl.ActionCall {
		principal, err = c.parseCallRule()
		if err != nil {
			return nil, err
		}
	}
	c.principal, err = pattern("principal", g, principal, c.principalForms())
	if err != nil {
		return nil, err
	}
	c.address, err = pattern("address", g, r.Address, c.targetForms())
	if err != nil {
		return nil, err
	}
	for field, text := range map[string]string{"note": r.Note, "created_by": r.CreatedBy} {
		if len(text) > MaxNote {
			return nil, invalid(field, "has %d bytes; the limit is %d", len(text), MaxNote)
		}
		if !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r == 0x7f }) {
			return nil, invalid(field, "is not a line of text")
		}
	}
	return c, nil
}

// principalForms returns the forms of the names that the rule's principal can match. It returns nil for a
// role, whose name has none of the forms of an identity.
func (r *Rule) principalForms() []form {
	if r.role != "" {
		return nil
	}
	return identityForms
}

// targetForms returns the forms of the names that the rule's address can match, or nil if it can match any.
func (r *Rule) targetForms() []form {
	if !onAddresses(r.action) {
		return nil
	}
	return addressForms
}

// AddressPattern compiles an address pattern in the subtree grammar. The error is an
// [*InvalidError] for field.
func AddressPattern(field, text string) (*subject.Pattern, error) {
	return pattern(field, subject.Subtree, text, addressForms)
}

// onAddresses reports whether an action's targets are message addresses. The packages behind
// the other actions define their own target names.
func onAddresses(a acl.Action) bool {
	switch a {
	case acl.ActionSend, acl.ActionObserve, acl.ActionStatusRead, acl.ActionCall:
		return true
	}
	return false
}

func actionList() string {
	var names []string
	for _, a := range acl.Actions() {
		names = append(names, a.String())
	}
	return strings.Join(names, ", ")
}

// pattern compiles a pattern for names of the given forms. Nil forms allow any name.
func pattern(field string, g subject.Grammar, text string, forms []form) (*subject.Pattern, error) {
	if !utf8.ValidString(text) {
		return nil, invalid(field, "is not valid UTF-8")
	}
	if n := utf8.RuneCountInString(text); n > MaxPattern {
		return nil, invalid(field, "has %d characters; the limit is %d", n, MaxPattern)
	}
	p, err := subject.CompileAddress(g, text)
	if err != nil {
		return nil, invalid(field, "is %.64q: %v; segments are separated by ::", text, err)
	}
	for i, s := range p.Segments() {
		if s.Any {
			continue
		}
		// Reject a wildcard inside a segment: it would be literal text and never match, which
		// its author would not expect.
		if err := address.ValidSegment(s.Text); err != nil {
			return nil, invalid(field, "is %.64q: segment %d is neither * nor a valid name: %v", text, i+1, err)
		}
		if i == 0 && forms != nil && !anyForm(forms, func(f form) bool { return f.prefix == s.Text }) {
			return nil, invalid(field, "begins with %.32q; expected %s or *", s.Text, prefixList(forms))
		}
	}
	return p, nil
}

// form is the shape of one kind of name.
type form struct {
	prefix   string
	segments int      // including the prefix
	kind     acl.Kind // only for identities
}

var addressForms = func() (all []form) {
	for _, p := range address.Prefixes() {
		all = append(all, form{prefix: p.String(), segments: strings.Count(p.Format(), "::") + 1})
	}
	return all
}()

var identityForms = []form{
	{"ag", 4, acl.Agent},
	{"tu", 4, acl.UniqueTask},
	{"ta", 4, acl.Task},
	{"us", 3, acl.User},
	{"sv", 3, acl.Service},
	{"br", 3, acl.Bridge},
	{"orc", 3, acl.Orchestrator},
	{"wfe", 2, acl.WorkflowEngine},
	{"metrics", 2, acl.MetricsBridge},
}

func anyForm(forms []form, match func(form) bool) bool {
	for _, f := range forms {
		if match(f) {
			return true
		}
	}
	return false
}

func prefixList(forms []form) string {
	var names []string
	for _, f := range forms {
		names = append(names, f.prefix)
	}
	return strings.Join(names, ", ")
}

// fits reports whether a name of the form can match the pattern.
func (f form) fits(p *subject.Pattern) bool {
	if !p.TakesDepth(f.segments) {
		return false
	}
	first := p.Segments()[0] // in both grammars of rules, a pattern has at least one segment
	return first.Any || first.Text == f.prefix
}

// Matches reports whether the rule applies to a principal, an action and a target.
func (r *Rule) Matches(principal string, action acl.Action, target string) bool {
	return r.action == action && matches(r.principal, principal) && matches(r.address, target)
}

// matches reports whether a pattern matches a name. The name of a replica also counts as that of an agent.
func matches(p *subject.Pattern, name string) bool {
	return p.Match(name) || isReplica(strings.Split(name, "::")) && p.Match("ag"+strings.TrimPrefix(name, "ta"))
}
