// Package grants lets one principal, the delegate, act on behalf of another, the subject. A
// subject issues a root grant from its own session. The delegate may derive narrower grants
// from it. Grants expire, and can be renewed and revoked.
//
// A grant's audience is the session, task or identity to which it is bound. Its terms limit the
// workspaces, addresses and operations. The protocol calls the issuing of a root grant an exchange.
//
// The send path never waits for the store. An in-memory cache decides whether a grant is
// valid, whether it covers the operation, and whether the subject may perform that operation
// itself. The check fails closed: an unknown grant is denied after one refresh, which
// concurrent callers share ([Service.Lookup]).
//
// A grant adds no permission. The matrix, the workspace rule and the access rules must allow
// both the delegate and the subject. The caller checks the delegate first.
//
// The package does not handle messages, sessions or tasks. Its callers describe the operation
// in a [Use].
package grants
