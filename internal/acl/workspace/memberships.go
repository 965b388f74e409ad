package workspace

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// memberships has the memberships of each user, sorted by workspace. Most users have one or two, and a map
// for each user would take a kilobyte.
type memberships map[string][]store.Membership

func searchWorkspace(own []store.Membership, workspace string) (index int, found bool) {
	return slices.BinarySearchFunc(own, workspace, func(m store.Membership, workspace string) int {
		return strings.Compare(m.Workspace, workspace)
	})
}

func (all memberships) find(user, workspace string) (store.Membership, bool) {
	own := all[user]
	i, found := searchWorkspace(own, workspace)
	if !found {
		return store.Membership{}, false
	}
	return own[i], true
}

// get returns the zero value for an unknown membership.
func (all memberships) get(user, workspace string) store.Membership {
	known, _ := all.find(user, workspace)
	return known
}

func (all memberships) set(m store.Membership) {
	own := all[m.User]
	if i, found := searchWorkspace(own, m.Workspace); found {
		own[i] = m
	} else {
		all[m.User] = slices.Insert(own, i, m)
	}
}

func (all memberships) deleteFunc(remove func(store.Membership) bool) {
	for user, own := range all {
		if kept := slices.DeleteFunc(own, remove); len(kept) > 0 {
			all[user] = kept
		} else {
			delete(all, user)
		}
	}
}
