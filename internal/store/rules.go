package store

import (
	"context"
	"time"
)

// Rule is a stored access rule. Package policy parses and validates its fields.
type Rule struct {
	// ID identifies the rule. Later rules have higher ids.
	ID int64
	// Effect is "allow" or "deny".
	Effect string
	// Principal and Address are patterns in the given Grammar.
	Principal, Action, Address, Grammar string
	// CreatedBy and Note are informational. [Rule.Same] ignores them.
	CreatedBy, Note string
	CreatedAt       time.Time
}

// Same reports whether two rules have the same effect and patterns.
func (r Rule) Same(other Rule) bool {
	return r.Effect == other.Effect && r.Principal == other.Principal && r.Action == other.Action &&
		r.Address == other.Address && r.Grammar == other.Grammar
}

// Rules stores access rules. Each change gives the rule set a new version.
type Rules interface {
	// AddRule stores a rule and returns it with its new ID and CreatedAt. If an equal rule
	// exists ([Rule.Same]), it returns that one and added is false. It returns [ErrEffect] for
	// an unknown effect, and [ErrFull] if there are already limit rules.
	AddRule(ctx context.Context, r Rule, limit int) (rule Rule, added bool, err error)
	// RemoveRule removes a rule and returns it; removed is false if there was
	// none.
	RemoveRule(ctx context.Context, id int64) (rule Rule, removed bool, err error)
	// Rules returns all rules, ordered by id, and the version. The list is at least as new as
	// the version.
	Rules(ctx context.Context) ([]Rule, int64, error)
	// RulesVersion returns the version. It is 0 before the first change.
	RulesVersion(ctx context.Context) (int64, error)
}
