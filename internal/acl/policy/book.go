package policy

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Book is a gateway's cache of the stored rules. It is safe for concurrent use. It denies
// everything until its first load.
type Book struct {
	store      store.Rules // nil means no rules
	limit      int
	userAgents UserAgents
	removals   Removals // may be nil

	set atomic.Pointer[Set]

	loading store.Lock
	version int64
	loaded  bool

	lastErr atomic.Pointer[error] // the result of the last refresh
}

var _ acl.Rules = (*Book)(nil)

// NewBook returns an unloaded cache. With a nil store, there are no rules and none can be
// added. limit is the maximum number of rules; 0 means [DefaultLimit].
func NewBook(s store.Rules, limit int, userAgents UserAgents) *Book {
	if limit <= 0 {
		limit = DefaultLimit
	}
	b := &Book{store: s, limit: limit, userAgents: userAgents}
	if s == nil {
		b.set.Store(&Set{userAgents: userAgents})
	}
	return b
}

// Set returns the current rules, or nil before the first load.
func (b *Book) Set() *Set { return b.set.Load() }

// Effect implements [acl.Rules].
func (b *Book) Effect(p *acl.Principal, action acl.Action, a address.Address) acl.Effect {
	s := b.set.Load()
	if s == nil {
		return acl.Deny
	}
	return s.Effect(p, action, a)
}

// Unlisted implements [acl.Rules].
func (b *Book) Unlisted(who acl.Person, a address.Address) bool {
	s := b.set.Load()
	return s == nil || s.Unlisted(who, a)
}

// NamesRole implements [acl.Rules].
func (b *Book) NamesRole(role string, a address.Address) bool {
	s := b.set.Load()
	return s != nil && s.NamesRole(role, a)
}

// DecideCall implements [acl.Rules].
func (b *Book) DecideCall(who acl.Person, a address.Address) acl.Decision {
	s := b.set.Load()
	if s == nil {
		return acl.Decision{Reason: acl.ReasonRule}
	}
	return s.DecideCall(who, a)
}

// EffectOn is Effect for an identity string and a target that is not an address, such as a key.
func (b *Book) EffectOn(principal string, action acl.Action, target string) acl.Effect {
	s := b.set.Load()
	if s == nil {
		return acl.Deny
	}
	return s.EffectOn(principal, action, target)
}

// Allows reports whether an allow rule matches and no deny rule does. It serves the actions
// that are denied by default.
func (b *Book) Allows(p *acl.Principal, action acl.Action, a address.Address) bool {
	return acl.Permit(p, action, a, acl.Decision{}, b).Allowed
}

// MightAllow reports whether an allow rule matches the principal, the action and any address
// of the pattern. It ignores deny rules; [Book.Allows] decides for each address.
func (b *Book) MightAllow(p *acl.Principal, action acl.Action, addresses *subject.Pattern) bool {
	s := b.set.Load()
	if s == nil {
		return false
	}
	name := p.Name()
	for _, r := range s.rules {
		if r.effect == acl.Allow && r.action == action && matches(r.principal, name) && r.address.Overlaps(addresses) {
			return true
		}
	}
	return false
}

// Refresh reloads the rules if their version in the store has changed. On failure, the
// previous rules stay in force. A deny rule that does not compile, such as one from a newer
// gateway, is a failure, because skipping it would grant access.
func (b *Book) Refresh(ctx context.Context) error { return b.refresh(ctx, false) }

// Reload is Refresh without the version check, for a store that may have been replaced.
func (b *Book) Reload(ctx context.Context) error { return b.refresh(ctx, true) }

// Trouble returns the error of the last refresh, or nil.
func (b *Book) Trouble() error {
	if err := b.lastErr.Load(); err != nil {
		return *err
	}
	return nil
}

func (b *Book) refresh(ctx context.Context, force bool) error {
	if b.store == nil {
		return nil
	}
	if err := b.loading.Acquire(ctx); err != nil {
		return err
	}
	defer b.loading.Release()
	err := b.load(ctx, force)
	b.lastErr.Store(&err)
	return err
}

// load reads the rules if force is set or their version has changed. The caller holds loading.
func (b *Book) load(ctx context.Context, force bool) error {
	if b.loaded && !force {
		version, err := b.store.RulesVersion(ctx)
		if err != nil || version == b.version {
			return err
		}
	}
	stored, version, err := b.store.Rules(ctx)
	if err != nil {
		return err
	}
	rules, err := compileAll(stored)
	if err != nil {
		return err
	}
	set := NewSet(rules)
	set.userAgents, set.removals = b.userAgents, b.removals
	b.set.Store(set)
	b.version, b.loaded = version, true
	return nil
}

// compileAll compiles stored rules. It skips an allow rule that does not compile.
func compileAll(stored []store.Rule) ([]*Rule, error) {
	rules := make([]*Rule, 0, len(stored))
	for _, r := range stored {
		c, err := Compile(r)
		switch {
		case err == nil:
			rules = append(rules, c)
		case r.Effect != acl.Allow.String():
			return nil, fmt.Errorf("policy: cannot compile deny rule %d, so access fails closed: %w", r.ID, err)
		}
	}
	return rules, nil
}

// ErrNoStore is returned for a change to a Book without a store.
var ErrNoStore = errors.New("policy: this gateway does not support rules")

// Added is the result of adding a rule.
type Added struct {
	Rule store.Rule
	// New is false if an identical rule already existed.
	New      bool
	Warnings []Warning
}

// Add validates and stores a rule, ignoring its ID and CreatedAt. The rule applies on this
// gateway at once, and on the others within two seconds. The error is an [*InvalidError],
// [store.ErrFull] or the store's. After an error the rule is not stored, unless the store's
// response was lost.
func (b *Book) Add(ctx context.Context, r store.Rule) (Added, error) {
	if b.store == nil {
		return Added{}, ErrNoStore
	}
	compiled, err := Compile(r)
	if err != nil {
		return Added{}, err
	}
	if err := checkHolds(compiled); err != nil {
		return Added{}, err
	}
	stored, added, err := b.store.AddRule(ctx, r, b.limit)
	if err != nil {
		return Added{}, err
	}
	compiled, err = Compile(stored)
	if err != nil {
		return Added{}, err
	}
	// The rule is stored. If this refresh fails, the next one picks it up.
	var others []*Rule
	if err := b.Refresh(ctx); err == nil {
		others = b.Set().Rules()
	}
	return Added{Rule: stored, New: added, Warnings: Warnings(compiled, others)}, nil
}

// Remove deletes a rule. The change applies on this gateway at once, and on the others within
// two seconds. found is false if there was no such rule.
func (b *Book) Remove(ctx context.Context, id int64) (rule store.Rule, found bool, err error) {
	if b.store == nil {
		return store.Rule{}, false, ErrNoStore
	}
	rule, found, err = b.store.RemoveRule(ctx, id)
	if err == nil && found {
		_ = b.Refresh(ctx) // on failure, the next refresh applies it
	}
	return rule, found, err
}

// List reads up to limit rules with ids above after from the store, ordered by id.
func (b *Book) List(ctx context.Context, after int64, limit int) ([]store.Rule, error) {
	if b.store == nil {
		return nil, nil
	}
	all, _, err := b.store.Rules(ctx)
	if err != nil {
		return nil, err
	}
	var list []store.Rule
	for _, r := range all {
		if r.ID > after && len(list) < limit {
			list = append(list, r)
		}
	}
	return list, nil
}
