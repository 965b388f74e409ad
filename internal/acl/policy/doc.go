// Package policy validates, matches and explains an operator's access rules.
//
// A rule has an effect, an action, a pattern over identity strings and a pattern over
// addresses. The rules compile to a [Set], which answers without locks or allocations, in a
// time that barely depends on their number. A [Book] is a gateway's cache of the stored rules.
// It implements [acl.Rules] and serves the operator's commands.
//
// Package acl decides what an allow rule can open, and that a deny rule wins.
package policy
