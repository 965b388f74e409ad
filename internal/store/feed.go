package store

// Subject is a kind of stored data that gateways cache.
type Subject string

// The subjects.
const (
	// SubjectMembers covers the memberships of workspaces.
	SubjectMembers    Subject = "members"
	SubjectWorkspaces Subject = "workspaces"
	// SubjectRules covers the access rules.
	SubjectRules Subject = "rules"
	// SubjectKeys covers API keys and revocations.
	SubjectKeys   Subject = "keys"
	SubjectGrants Subject = "grants"
	// SubjectImplementations covers the launch registry.
	SubjectImplementations Subject = "implementations"
	// SubjectControls covers the pauses and limits of agents.
	SubjectControls Subject = "controls"
)

// Feed signals changes by any gateway, so that caches can refresh. A signal has no content; the
// follower reads the store. Writers never wait for a follower.
type Feed interface {
	// Follow returns a channel that gets a signal soon after one of the subjects may have
	// changed. It also gets one at the start, after a lost connection, repeatedly during an
	// outage, and periodically. A read after a signal sees all changes that the signal stands
	// for. Unread signals are merged. Without subjects, Follow covers all. The channel is never
	// closed; stop ends the signals.
	//
	// While the database responds, every gateway gets the signal within 1.6 s, and usually at
	// once. Package cache builds on that bound.
	Follow(subjects ...Subject) (changed <-chan struct{}, stop func())
}
