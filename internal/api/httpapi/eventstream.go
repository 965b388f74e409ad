package httpapi

import (
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"
)

// EventStreamType is the media type of server-sent events.
const EventStreamType = "text/event-stream"

// The keep-alives of event streams. Each ends with a blank line, or a client that splits the stream there would
// drop the next event as part of a comment. Once an event has had an id, httpx-sse yields an event at every blank line.
const (
	// KeepAliveComment is for a stream that has had no id.
	KeepAliveComment = ": keep-alive\n\n"
	// KeepAliveClearingID is for a protocol that allows no further events. It clears the reader's last id.
	KeepAliveClearingID = ": keep-alive\nid:\n\n"
	// keepAliveEvent leaves the last id, from which an EventSource continues.
	keepAliveEvent = "event: keep-alive\ndata: {}\n\n"
)

// EventStream writes server-sent events, and a keep-alive every [KeepAlive]. A write that fails ends the
// request's context, so its methods return no errors.
type EventStream struct {
	mu     sync.Mutex
	w      http.ResponseWriter
	filler string // the next keep-alive

	closed    chan struct{}
	keepAlive sync.WaitGroup
}

// NewEventStream begins a response. The handler must close the stream before it returns.
func NewEventStream(w http.ResponseWriter) *EventStream {
	setContentType(w.Header(), EventStreamType+"; charset=utf-8")
	w.Header().Set("X-Accel-Buffering", "no") // nginx would hold the events back
	s := &EventStream{w: w, filler: KeepAliveComment, closed: make(chan struct{})}
	s.flush()
	s.keepAlive.Go(func() {
		tick := time.NewTicker(KeepAlive)
		defer tick.Stop()
		for {
			select {
			case <-s.closed:
				return
			case <-tick.C:
				s.sendKeepAlive()
			}
		}
	})
	return s
}

// Send writes an event whose data is JSON. The name and the id may be empty.
func (s *EventStream) Send(name, id string, data any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if name != "" {
		fmt.Fprintf(s.w, "event: %s\n", name)
	}
	_, _ = io.WriteString(s.w, "data: ")
	_ = encodeJSON(s.w, data)
	if id != "" { // it follows the data, so that a reader who has the id of a cut event also has its data
		fmt.Fprintf(s.w, "id: %s\n", id)
		s.filler = keepAliveEvent
	}
	fmt.Fprintln(s.w)
	s.flush()
}

// SendText writes whole lines. A blank one ends an event.
func (s *EventStream) SendText(lines string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fmt.Fprint(s.w, lines)
	s.flush()
}

func (s *EventStream) sendKeepAlive() {
	s.mu.Lock()
	defer s.mu.Unlock()
	fmt.Fprint(s.w, s.filler)
	s.flush()
}

func (s *EventStream) flush() { _ = http.NewResponseController(s.w).Flush() }

// Close ends the keep-alives.
func (s *EventStream) Close() {
	close(s.closed)
	s.keepAlive.Wait()
}
