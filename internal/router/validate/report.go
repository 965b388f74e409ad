package validate

import (
	"math"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Bounds on a report's fields. The payload limit bounds the whole report.
const (
	maxTaskID = 128
	maxState  = 256
)

// Report checks the fields of a progress report.
func Report(p *aetherv1.ProgressReport) *wireerr.Error {
	if n := len(p.GetRequestId()); n > maxRequestID {
		return wireerr.New(wireerr.InvalidArgument, "request_id has %d bytes; the limit is %d", n, maxRequestID)
	}
	if n := len(p.GetTaskId()); n > maxTaskID {
		return wireerr.New(wireerr.InvalidArgument, "task_id has %d bytes; the limit is %d", n, maxTaskID)
	}
	if n := len(p.GetState()); n > maxState {
		return wireerr.New(wireerr.InvalidArgument, "state has %d bytes; the limit is %d", n, maxState)
	}
	if p.GetAttempt() < 0 {
		return wireerr.New(wireerr.InvalidArgument, "attempt is negative")
	}
	if c := p.GetCompletion(); math.IsNaN(c) || c < 0 || c > 1 {
		return wireerr.New(wireerr.InvalidArgument, "completion must be 0 to 1")
	}
	if _, known := aetherv1.ProgressKind_name[int32(p.GetKind())]; !known {
		return wireerr.New(wireerr.InvalidArgument, "kind %d is unknown", p.GetKind())
	}
	if s := p.GetStep(); s.GetSequence() < 0 || s.GetTotalSteps() < 0 {
		return wireerr.New(wireerr.InvalidArgument, "step numbers must not be negative")
	}
	return checkMetadata(p.GetMetadata())
}
