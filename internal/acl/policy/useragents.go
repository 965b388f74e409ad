package policy

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// UserAgents lists the agents that users may reach, each as WORKSPACE::IMPLEMENTATION, where * stands
// for a segment. A third segment, {user} or {role}, limits an entry to the ag addresses that are named after the
// user or one of her roles. Such an entry may begin with a prefix: tu::shop::report::{user} opens the tu address
// instead. A nil list restricts nothing, and an empty one lists no agent.
type UserAgents []string

const (
	userPlaceholder = "{user}"
	rolePlaceholder = "{role}"
)

// entry is a parsed item of [UserAgents].
type entry struct {
	agent
	placeholder string // "" if the entry opens all addresses of its agents
	uniqueTasks bool   // the placeholder opens tu addresses, and no ag addresses
}

// parseEntry does not allocate.
func parseEntry(text string) (e entry) {
	if strings.Count(text, "::") == 3 { // with fewer segments, ag or tu is the name of a workspace
		e.uniqueTasks = strings.HasPrefix(text, "tu::")
		_, text, _ = strings.Cut(text, "::")
	}
	e.workspace, text, _ = strings.Cut(text, "::")
	e.implementation, e.placeholder, _ = strings.Cut(text, "::")
	return e
}

// concerns reports whether the entry is about the agent at an address, and about that kind of its instances.
func (e entry) concerns(a address.Address) bool {
	return e.covers(agentAt(a)) && (e.placeholder == "" || e.uniqueTasks == (a.Prefix() == address.PrefixUniqueTask))
}

// opening says which addresses of one agent the list opens.
type opening struct{ all, ofUser, ofRoles bool }

func (list UserAgents) openingOf(a address.Address) (o opening) {
	for _, text := range list {
		e := parseEntry(text)
		if !e.concerns(a) {
			continue
		}
		switch e.placeholder {
		case "":
			return opening{all: true}
		case userPlaceholder:
			o.ofUser = true
		case rolePlaceholder:
			o.ofRoles = true
		}
	}
	return o
}

// ofUsers returns the entries with {user}.
func (list UserAgents) ofUsers() (entries []entry) {
	for _, text := range list {
		if e := parseEntry(text); e.placeholder == userPlaceholder {
			entries = append(entries, e)
		}
	}
	return entries
}

// GivesAny reports whether the list gives each user an agent of her own.
func (list UserAgents) GivesAny() bool { return len(list.ofUsers()) > 0 }

// GivesImplementation reports whether the list gives each user an agent of an implementation, in some workspace.
func (list UserAgents) GivesImplementation(name string) bool {
	return slices.ContainsFunc(list.ofUsers(), func(e entry) bool { return fitsSegment(e.implementation, name) })
}

// Gives reports whether a {user} entry gives a user the agent at an ag or tu address.
func (list UserAgents) Gives(user string, a address.Address) bool {
	return a.Specifier() == user && slices.ContainsFunc(list.ofUsers(), func(e entry) bool { return e.concerns(a) })
}

// Unlisted implements [acl.Rules]. If there is a list, a broadcast to agents is always unlisted.
func (s *Set) Unlisted(who acl.Person, a address.Address) bool {
	if s.userAgents == nil {
		return false
	}
	if a.Prefix() == address.PrefixAllAgents {
		return true
	}
	open := s.userAgents.openingOf(a)
	if open.all {
		return false
	}
	isInstance := a.Prefix() == address.PrefixAgent || a.Prefix() == address.PrefixUniqueTask
	isOwn := open.ofUser && a.Specifier() == who.Name || open.ofRoles && slices.Contains(who.Roles.In(a.Workspace()), a.Specifier())
	return !isInstance || !isOwn
}

// OwnInstances returns the instances of the agent at a that {user} and {role} entries open to p. They are tu
// addresses if a is one, and otherwise ag addresses. The caller must still check the rules for each.
func (b *Book) OwnInstances(p *acl.Principal, a address.Address) (list []address.Address) {
	if p.Kind != acl.User {
		return nil
	}
	open := b.userAgents.openingOf(a)
	var specifiers []string
	if open.ofUser {
		specifiers = append(specifiers, p.Address.UserID())
	}
	if open.ofRoles {
		specifiers = append(specifiers, p.Roles.Kept(a.Workspace(), a, b)...)
	}
	instance := address.Agent
	if a.Prefix() == address.PrefixUniqueTask {
		instance = address.UniqueTask
	}
	for _, specifier := range specifiers {
		own, err := instance(a.Workspace(), a.Implementation(), specifier)
		if err == nil && !slices.Contains(list, own) { // not every role is a valid specifier
			list = append(list, own)
		}
	}
	return list
}

func fitsSegment(pattern, segment string) bool { return pattern == "*" || pattern == segment }
