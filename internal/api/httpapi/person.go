package httpapi

import "github.com/aether-gateway/gateway/internal/task/machine"

// Person returns the caller as its calls name it: a user's id, or an end user such as sv::web#ann. It is empty
// unless [Caller.IsPerson].
func (c *Caller) Person() string {
	t := c.task
	a := machine.Actor{Principal: &t.Principal, Implementation: t.Implementation, Apps: t.Apps, Replica: t.Replica, EndUser: t.EndUser}
	a.Identity = t.Identity
	return a.Person()
}
