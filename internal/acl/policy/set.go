package policy

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Set is a compiled set of rules. It is immutable and safe for concurrent use. The zero value
// has no rules.
//
// It holds one trie per action. A path through the trie has two halves: the segments of the
// address, and then those of the principal. A lookup follows the matching literal and "*" at
// each level, so its cost depends on the length of the two names and not on the number of
// rules.
type Set struct {
	rules   []*Rule
	actions [256]*node // by action
	// agentsOfRole has the agents that call rules allow to each role.
	agentsOfRole map[string]agentPatterns
	// reserved has a key for the agent of each call rule. The value is true if an allow rule names that
	// agent, which closes it to all people whom no allow rule names.
	reserved   agentPatterns
	userAgents UserAgents
	removals   Removals // see [Book.SetRemovals]; may be nil
}

var _ acl.Rules = (*Set)(nil)

// NewSet builds a set from compiled rules.
func NewSet(rules []*Rule) *Set {
	s := &Set{rules: rules, reserved: agentPatterns{}, agentsOfRole: map[string]agentPatterns{}}
	for _, r := range rules {
		root := &s.actions[r.action]
		if *root == nil {
			*root = &node{}
		}
		(*root).add(r.address, r.principal, effectsOf(r.effect))
		if r.action == acl.ActionCall {
			s.reserved[r.agent] = s.reserved[r.agent] || r.effect == acl.Allow
		}
		if r.role != "" {
			s.addRoleRule(r)
		}
	}
	return s
}

// Rules lists the rules of the set. The caller must not modify them.
func (s *Set) Rules() []*Rule { return s.rules }

// Effect implements [acl.Rules]. It does not block or allocate.
func (s *Set) Effect(p *acl.Principal, action acl.Action, a address.Address) acl.Effect {
	root := s.actions[action]
	if root == nil {
		return acl.NoEffect
	}
	name := p.Name()
	if name == "" || a.IsZero() {
		return acl.Deny
	}
	var target [maxSegments]string
	n := 1 + a.Segments()
	target[0] = a.Prefix().String()
	for i := 1; i < n; i++ {
		target[i] = a.Segment(i - 1)
	}
	// metric::* means the metrics of the sender's workspace, so the same rules apply to both. If the
	// sender is in no workspace, the segment is empty, and only a wildcard matches it.
	if a.IsMetricAny() {
		target[1] = p.Workspace
	}
	var identity [maxSegments]string
	m := split(name, &identity)
	if m == 0 {
		return acl.Deny
	}
	effect := root.match(target[:n], identity[:m]).effect()
	if effect == acl.Allow && s.separates(p, a) {
		return acl.NoEffect
	}
	return effect
}

// isReplica reports whether the segments of a name are those of an agent's replica. Rules match it
// both as a task and as an agent, so an agent cannot escape its rules by connecting as a replica.
func isReplica(name []string) bool {
	return len(name) == maxSegments && name[0] == "ta" && address.IsReplicaID(name[3])
}

// match returns the effects of the rules that match a target and an identity under any of their names.
func (n *node) match(target, identity []string) effects {
	found := n.find(target, identity, 0)
	if isReplica(target) {
		found |= n.match([]string{"ag", target[1], target[2], target[3]}, identity)
	}
	if isReplica(identity) {
		found |= n.match(target, []string{"ag", identity[1], identity[2], identity[3]})
	}
	return found
}

// maxSegments is the maximum number of segments in an address or identity.
const maxSegments = 4

// split cuts an identity string into segments and returns their number, or 0 if there are too many.
func split(name string, into *[maxSegments]string) int {
	for n := range into {
		end := strings.Index(name, "::")
		if end < 0 {
			into[n] = name
			return n + 1
		}
		into[n], name = name[:end], name[end+2:]
	}
	return 0
}

// EffectOn is Effect for targets that are not message addresses, such as keys.
func (s *Set) EffectOn(principal string, action acl.Action, target string) acl.Effect {
	root := s.actions[action]
	if root == nil {
		return acl.NoEffect
	}
	return root.match(strings.Split(target, "::"), strings.Split(principal, "::")).effect()
}

// effects is a set of effects.
type effects uint8

const (
	allows effects = 1 << iota
	denies
)

func effectsOf(e acl.Effect) effects {
	if e == acl.Allow {
		return allows
	}
	return denies
}

func (e effects) effect() acl.Effect {
	switch {
	case e&denies != 0:
		return acl.Deny
	case e&allows != 0:
		return acl.Allow
	}
	return acl.NoEffect
}

// node is a node of the trie.
type node struct {
	few  []edge           // literal children, up to fewEdges
	many map[string]*node // replaces few beyond that
	any  *node
	// end continues the patterns that match a name that ends here, and tail those that match
	// one or more further segments. In the address half, each is the root of a principal half.
	// In the principal half, each is a leaf.
	end, tail *node
	// effects is the union of the effects of all rules in this subtree.
	effects effects
}

type edge struct {
	segment string
	to      *node
}

// fewEdges is the size up to which a linear search is as fast as a map.
const fewEdges = 4

// add inserts a rule. then is the principal's pattern while p is the address's, and nil after that.
func (n *node) add(p, then *subject.Pattern, e effects) {
	n.effects |= e
	for _, s := range p.Segments() {
		if s.Any {
			if n.any == nil {
				n.any = &node{}
			}
			n = n.any
		} else {
			n = n.child(s.Text)
		}
		n.effects |= e
	}
	at := &n.end
	if p.Tail() == subject.OneOrMore {
		at = &n.tail
	}
	if *at == nil {
		*at = &node{}
	}
	if then == nil {
		(*at).effects |= e
		return
	}
	(*at).add(then, nil, e)
}

// child returns the child for a literal segment, creating it if needed.
func (n *node) child(segment string) *node {
	if to := n.literal(segment); to != nil {
		return to
	}
	to := &node{}
	if n.many == nil && len(n.few) < fewEdges {
		n.few = append(n.few, edge{segment, to})
		return to
	}
	if n.many == nil {
		n.many = make(map[string]*node, 2*fewEdges)
		for _, e := range n.few {
			n.many[e.segment] = e.to
		}
		n.few = nil
	}
	n.many[segment] = to
	return to
}

func (n *node) literal(segment string) *node {
	if n.many != nil {
		return n.many[segment]
	}
	for i := range n.few {
		if n.few[i].segment == segment {
			return n.few[i].to
		}
	}
	return nil
}

// find adds the effects of the matching rules to found. It stops at a denial, and skips
// subtrees that can add no new effect.
func (n *node) find(segments, then []string, found effects) effects {
	if n == nil || found&denies != 0 || n.effects&^found == 0 {
		return found
	}
	if len(segments) == 0 {
		return n.end.enter(then, found)
	}
	found = n.tail.enter(then, found)
	found = n.literal(segments[0]).find(segments[1:], then, found)
	return n.any.find(segments[1:], then, found)
}

// enter continues into the principal half, or returns the effects of a leaf.
func (n *node) enter(then []string, found effects) effects {
	switch {
	case n == nil:
		return found
	case then == nil:
		return found | n.effects
	}
	return n.find(then, nil, found)
}
