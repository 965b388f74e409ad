package mcpjoin

import (
	"io"
	"net/http"
	"slices"
	"sync"
)

// modernStatuses are the HTTP statuses that the modern revision gives to errors.
var modernStatuses = map[int]int{
	codeNoMethod: http.StatusNotFound, codeInvalidParams: http.StatusBadRequest, codeHeaderMismatch: http.StatusBadRequest,
	codeMissingCapability: http.StatusBadRequest, codeRevision: http.StatusBadRequest,
}

// retryField tells a host how many milliseconds to wait before it reopens a stream that has ended.
const retryField = "retry: 1000\n"

// stream is the response to one HTTP request. The operations of a batch share it.
type stream struct {
	mu    sync.Mutex
	w     http.ResponseWriter
	long  *spools
	begun bool
}

// write adds text to the event stream. After a failure, the request's context ends.
func (s *stream) write(text []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.begun {
		s.begun = true
		s.w.Header().Set("Content-Type", "text/event-stream")
		s.w.WriteHeader(http.StatusOK)
		_, _ = s.w.Write([]byte(retryField)) // a failure recurs below
	}
	if s.copy(text) == nil {
		_ = http.NewResponseController(s.w).Flush() // the next write fails too
	}
}

func (s *stream) copy(text []byte) error {
	whole, _ := s.long.restore(text)
	_, err := io.Copy(s.w, whole)
	return err
}

func (s *stream) event(m message) {
	s.write(slices.Concat([]byte("event: message\ndata: "), m.line(), []byte("\n")))
}

// fail sends an error with an HTTP status, or as an event if the stream has begun.
func (s *stream) fail(status int, m message) {
	if m.ID == nil {
		m.ID = encode(nil)
	}
	if s.begun {
		s.event(m)
		return
	}
	s.begun = true
	s.w.Header().Set("Content-Type", "application/json")
	s.w.WriteHeader(status)
	_ = s.copy(m.line()) // fails only if the caller has hung up
}
