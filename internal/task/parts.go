package task

import "github.com/aether-gateway/gateway/internal/task/notify"

// newParts builds the parts in their order. Each gets only parts that come before it.
func (s *Service) newParts() {
	o := s.o
	s.Notices = notify.New(notify.Options{
		Errors: s.errors,
		Events: s.events,
		Store:  o.Store, Presence: o.Presence, Now: o.Now, Notify: o.Router.Notify, MaxPayload: o.Router.MaxPayload, Emit: o.Emit,
	})
}
