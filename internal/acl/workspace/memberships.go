package workspace

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// memberships has the memberships of each user, sorted by workspace. Most users have one or two, and a map
// for each user would take a kilobyte.
type memberships map[string][]store.Membership

func (all memberships) search(user, workspace string) (index int, found bool) {
	return slices.BinarySearchFunc(all[user], workspace, func(m store.Membership, workspace string) int {
		return strings.Compare(m.Workspace, workspace)
	})
}

func (all memberships) find(user, workspace string) (store.Membership, bool) {
	i, found := all.search(user, workspace)
	if !found {
		return store.Membership{}, false
	}
	return all[user][i], true
}

// get returns the zero value for an unknown membership.
func (all memberships) get(user, workspace string) store.Membership {
	known, _ := all.find(user, workspace)
	return known
}

func (all memberships) set(m store.Membership) {
	if i, found := all.search(m.User, m.Workspace); found {
		all[m.User][i] = m
	} else {
		all[m.User] = slices.Insert(all[m.User], i, m)
	}
}

func (all memberships) deleteFunc(remove func(store.Membership) bool) {
	for user, own := range all {
		switch kept := slices.DeleteFunc(own, remove); len(kept) {
		case 0:
			delete(all, user)
		case len(own):
		default:
			all[user] = kept
		}
	}
}
