package session

import "time"

// writeProgress is the last change of [Downlink.Written] that [Session.check] has seen.
type writeProgress struct {
	bytes int64
	atMS  int64
}

// stalledFor returns how long a write has been blocked without progress. A browser on a slow link may
// need longer than the write timeout for one message. Only [Session.check] calls it.
func (s *Session) stalledFor(now time.Time) time.Duration {
	since := s.writingSince.Load()
	if since == 0 {
		return 0
	}
	if s.downlink != nil {
		if written := s.downlink.Written(); written != s.written.bytes {
			s.written = writeProgress{bytes: written, atMS: now.UnixMilli()}
		}
	}
	return now.Sub(time.UnixMilli(max(since, s.written.atMS)))
}
