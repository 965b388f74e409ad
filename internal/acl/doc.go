// Package acl decides who may send where. It applies the matrix of sender kinds and address
// prefixes, and then the workspace rule. The default is to deny.
//
// Every path that publishes calls [DecideWith] before it stores anything. A
// decision needs no lock, I/O or allocation; the caller supplies the memberships from memory,
// through [Members]. A denial carries a [Reason], and [Decision.Message] formats the client's
// text on demand.
//
// An operator's access rules refine a decision through [Rules]. This package decides what an
// allow rule can open, and that a deny rule wins. Package policy decides which rules match.
//
// The package does not know credentials, sessions or payloads. Package auth turns a credential
// into a [Principal].
package acl
