package mcp

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// headPatience is how long a call may be without a response head before the gateway begins the stream.
const headPatience = 5 * time.Second

// earlyStream keeps a call alive while its server starts or is silent, because a proxy cuts an idle
// request. It begins an event stream, and turns the response that follows into events. For a handler
// that always answers a call with JSON, it sends white space before that JSON instead.
type earlyStream struct {
	http.ResponseWriter
	request   []byte
	mediaType string
	header    http.Header
	stop      func() // ends the keep-alives; after it, begun does not change
	begun     bool

	status int
	body   bodyKind
}

// fillers are the keep-alives of each media type.
var fillers = map[string]string{eventsType: httpapi.KeepAliveComment, jsonType: "\n"}

// bodyKind is how a response continues a stream that has begun.
type bodyKind int

const (
	asIs bodyKind = iota
	asEvent
	discarded
)

// keepAlive wraps the response to a request. Only an event stream needs the body. The caller must call finish.
func keepAlive(w http.ResponseWriter, r *http.Request, body []byte, mediaType string) *earlyStream {
	s := &earlyStream{ResponseWriter: w, request: body, mediaType: mediaType, header: w.Header().Clone()}
	answered := make(chan struct{})
	var keepAlive sync.WaitGroup
	s.stop = sync.OnceFunc(func() {
		close(answered)
		keepAlive.Wait()
	})
	keepAlive.Go(func() {
		for wait := headPatience; ; wait = httpapi.KeepAlive {
			select {
			case <-answered:
				return
			case <-time.After(wait):
			}
			if !s.begun && mediaType == eventsType && !mayStream(r, body) {
				return
			} else if !s.begun {
				s.begun = true
				w.Header().Set("Content-Type", mediaType)
				protect(w.Header())
			}
			_, _ = w.Write([]byte(fillers[mediaType])) // a failure recurs at the response
			_ = http.NewResponseController(w).Flush()
		}
	})
	return s
}

// keepJSONAlive keeps the calls of a handler alive that answers them with JSON.
func keepJSONAlive(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		early := keepAlive(w, r, nil, jsonType)
		defer early.finish()
		next.ServeHTTP(early, r)
	})
}

// mayStream reports whether a request is a call that needs no header of the server's response.
func mayStream(r *http.Request, body []byte) bool {
	var m struct {
		ID     json.RawMessage
		Method string
	}
	return strings.Contains(strings.Join(r.Header.Values("Accept"), ","), eventsType) &&
		json.Unmarshal(body, &m) == nil && m.ID != nil && m.Method != "" && m.Method != "initialize"
}

func (s *earlyStream) Header() http.Header { return s.header }

func (s *earlyStream) WriteHeader(status int) {
	if s.stop(); s.status != 0 {
		return
	}
	switch s.status = status; {
	case !s.begun:
		maps.Copy(s.ResponseWriter.Header(), s.header)
		s.ResponseWriter.WriteHeader(status)
	case s.mediaType == jsonType:
	case strings.HasPrefix(s.header.Get("Content-Type"), jsonType):
		s.body = asEvent
		_, _ = s.ResponseWriter.Write([]byte("event: message\ndata: ")) // a failure recurs at the next write
	case !strings.HasPrefix(s.header.Get("Content-Type"), eventsType):
		s.body = discarded
	}
}

func (s *earlyStream) Write(p []byte) (int, error) {
	switch s.WriteHeader(http.StatusOK); s.body {
	case discarded:
		return len(p), nil
	case asEvent: // JSON has line breaks only as white space
		p = bytes.ReplaceAll(bytes.ReplaceAll(p, []byte("\n"), []byte(" ")), []byte("\r"), []byte(" "))
	case asIs:
	}
	return s.ResponseWriter.Write(p)
}

// FlushError is for [http.ResponseController].
func (s *earlyStream) FlushError() error {
	s.WriteHeader(http.StatusOK)
	return http.NewResponseController(s.ResponseWriter).Flush()
}

// Unwrap is for [http.ResponseController].
func (s *earlyStream) Unwrap() http.ResponseWriter { return s.ResponseWriter }

func (s *earlyStream) finish() {
	var last []byte
	switch s.stop(); s.body {
	case discarded:
		last, _ = catalog.Failure(s.request, "UPSTREAM_RESET", "the joined server responded with "+http.StatusText(s.status))
		last = append([]byte("event: message\ndata: "), last...)
	case asEvent:
	case asIs:
		return
	}
	_, _ = s.ResponseWriter.Write(append(last, "\n\n"...)) // fails only if the caller has hung up
}
