// Package grants lets one principal, the delegate, act on behalf of another, the subject. A subject
// issues a root grant from its own session, or an operator issues it. The delegate may derive
// narrower grants from it. Grants expire, and can be renewed and revoked.
//
// A grant's audience is the session, task or identity to which it is bound. Its terms limit the
// workspaces, addresses, operations and access level. The protocol calls the issuing of a root
// grant an exchange.
//
// A caller describes an operation in a [Use], and the service checks it against a cache in memory
// (use.go):
//   - The actor must be the grant's delegate.
//   - The grant and each of its ancestors must be valid, and their terms must cover the operation.
//   - The subject must have access to the workspace. For a send, the subject must also be allowed
//     to send to the address. For another operation, the caller checks the subject's permission.
//
// The check fails closed. [Service.Authorize] never waits for the store: it denies a grant that the
// cache lacks, and reports the miss. The caller then checks once more after [Service.Lookup], a
// refresh that concurrent callers share.
//
// A grant adds no permission. The checks of package acl must allow both the delegate and the
// subject. The caller checks the delegate first.
package grants
