package quota

import (
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Shortage is the cause of an ERR_QUOTA_EXCEEDED that waiting can cure. The rejection of a write that is larger
// than the whole quota has no such cause.
type Shortage struct {
	Workspace string
	// Over reports whether the write fits by the last count. It does not block.
	Over func() bool
}

func (s *Shortage) Error() string {
	return "the workspace " + s.Workspace + " has no room in its storage quota"
}

// AsOutage returns the error that makes an SDK keep its write and retry it.
func (s *Shortage) AsOutage() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "%v; nothing is stored, and the call waits for room", s).After(time.Second).Because(s)
}

// ShortageOf returns the shortage that has caused an error, or nil. err may be nil.
func ShortageOf(err *wireerr.Error) *Shortage {
	if err == nil {
		return nil
	}
	shortage, _ := errors.AsType[*Shortage](err)
	return shortage
}

// Headroom returns the bytes that accepted work may use beyond a quota. The manual calls them the reserve.
func Headroom(limit int64) int64 { return limit / headroomShare }

// WithFallback adds to a new quota error why finished messages count too. reason may be empty.
func WithFallback(err *wireerr.Error, reason string) *wireerr.Error {
	if reason != "" {
		err.Message += "; finished messages count too, because " + reason
	}
	return err
}
