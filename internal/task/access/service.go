package access

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/roomwait"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors        *taskwire.Errors
	Writer        *writer.Service
	Machine       *machine.Machine
	Conversations *conversation.Service
	RoomWaits     *roomwait.Waits

	// The options of package task describe these fields.
	Store    store.Tasks
	Presence dispatch.Presence
	Files    *file.Service
	Exists   func(workspace string) bool
}

// Service checks a caller's access to tasks and files. It is safe for concurrent use.
type Service struct {
	o Options
}

// New returns a service.
func New(o Options) *Service { return &Service{o: o} }
