// Package cache keeps in-memory copies of the store up to date, so that checks of members,
// workspaces, rules and keys cost no round trip.
//
// A cache is refreshed when the store's feed signals a change. It is at most 2 s behind while the
// database responds, and usually milliseconds. During an outage it keeps its contents, so that
// connected clients continue. It is current again 2 s after the outage, plus the timeout of a call
// that hung.
package cache
