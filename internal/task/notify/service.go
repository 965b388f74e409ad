package notify

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// Options configure a [Service].
type Options struct {
	Errors *taskwire.Errors
	Events *taskevent.Service
	Traces *calltrace.Recorder

	// The options of package task describe these fields.
	Store      store.Tasks
	Presence   dispatch.Presence
	Now        func() time.Time
	Notify     func(u *aetherv1.ProgressUpdate, stored func()) error
	MaxPayload func() int
	Emit       Emit

	ErasedSince func(name string, t time.Time) bool
}

// Service publishes notices, progress reports and completion events. It is safe for concurrent use, and must be closed.
type Service struct {
	o Options

	reports       reports
	notified      notifiedRevs
	settled       settledEnds
	stops         stops
	stopListening func()
}

// New returns a service.
func New(o Options) *Service {
	s := &Service{o: o, stops: stops{sent: map[*aetherv1.ProgressUpdate]time.Time{}}}
	s.stopListening = o.Presence.Listen(kindReported, s.onReportNotice)
	return s
}
