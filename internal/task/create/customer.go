package create

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// setCustomer names the customer against whose limits a task counts, and gives it its place in a fair queue. It does
// so even if queues are not fair, so that an operator can turn that on during a backlog.
func (s *Service) setCustomer(c *access.Caller, t *store.Task) {
	if t.IsCall() {
		return
	}
	if viewer := t.Spec.Viewer; viewer != "" {
		t.Customer = machine.OwnerOfUser(viewer)
	} else {
		creator := s.o.Access.Actor(c)
		creator.Apps = true // replicas are one customer, whichever extensions they have negotiated
		t.Customer = creator.Owner()
	}
	t.Precedence = precedenceOf(t)
}
