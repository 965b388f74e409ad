// Package acltest supports the tests that check a behaviour for each kind of principal.
package acltest

import "github.com/aether-gateway/gateway/internal/acl"

// Kinds lists all kinds of principal. The caller owns the slice.
func Kinds() (all []acl.Kind) {
	for k := acl.Agent; k.Known(); k++ {
		all = append(all, k)
	}
	return all
}
