package server

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
)

// trailerFlag marks the frame of a gRPC-Web body that holds the trailers.
const trailerFlag = 0x80

func newBody(b []byte) io.Reader { return bytes.NewReader(b) }

// webWriter makes a gRPC-Web response of what the gRPC server writes: a body that
// ends with the trailers. One without them was cut. It is used by one goroutine.
type webWriter struct {
	rw      http.ResponseWriter
	control *http.ResponseController
	text    bool
	timeout time.Duration
	header  http.Header // as the gRPC server sets it, its trailers too
	began   bool
	refused bool // not by gRPC: the body is a text
	waiting []byte
}

func (w *webWriter) Header() http.Header { return w.header }

// WriteHeader implements [http.ResponseWriter]. A code that is not 200 is how the
// gRPC server refuses what is no call.
func (w *webWriter) WriteHeader(code int) {
	if code != http.StatusOK {
		w.refused = true
	}
	w.begin()
}

// begin sends the headers with the first that is written.
func (w *webWriter) begin() {
	if w.began {
		return
	}
	w.began = true
	h := w.rw.Header()
	contentType := "application/grpc-web+proto"
	if w.text {
		contentType = "application/grpc-web-text+proto"
	}
	h.Set("Content-Type", contentType)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Accel-Buffering", "no") // some proxies keep what they get until there is more
	w.rw.WriteHeader(http.StatusOK)
}

// Write implements [http.ResponseWriter]. What is written goes out with Flush, a
// message with its head.
func (w *webWriter) Write(b []byte) (int, error) {
	if w.refused {
		return len(b), nil
	}
	w.waiting = append(w.waiting, b...)
	return len(b), nil
}

// maxKept is what a stream keeps for its next message.
const maxKept = 4 << 10

// Flush implements [http.Flusher].
func (w *webWriter) Flush() {
	w.begin()
	// A client that takes nothing must not hold the stream for ever; an idle one
	// may wait as long as it likes.
	_ = w.control.SetWriteDeadline(time.Now().Add(w.timeout))
	if len(w.waiting) > 0 {
		out := w.waiting
		if w.text {
			out = base64.StdEncoding.AppendEncode(nil, out)
		}
		_, _ = w.rw.Write(out) // the context of the request ends with the connection
		if w.waiting = w.waiting[:0]; cap(w.waiting) > maxKept {
			w.waiting = nil
		}
	}
	_ = w.control.Flush()
	_ = w.control.SetWriteDeadline(time.Time{})
}

// trailers ends the response with the status that the gRPC server has left; if it
// has left none, the call was cut, and so is the response.
func (w *webWriter) trailers() {
	if w.refused {
		w.refused = false
		w.end(codes.Internal, "malformed call")
		return
	}
	if w.header.Get("Grpc-Status") == "" {
		panic(http.ErrAbortHandler) // so that no proxy takes it for complete
	}
	var b []byte
	for key, values := range w.header {
		name := strings.ToLower(strings.TrimPrefix(key, http.TrailerPrefix))
		switch {
		case strings.HasPrefix(key, http.TrailerPrefix), slices.Contains(statusTrailers, name):
		default:
			continue
		}
		for _, v := range values {
			b = appendTrailer(b, name, v)
		}
	}
	w.finish(b)
}

var statusTrailers = []string{"grpc-status", "grpc-message", "grpc-status-details-bin"}

func appendTrailer(b []byte, name, value string) []byte {
	return append(append(append(append(b, name...), ": "...), value...), "\r\n"...)
}

// end answers a call that has not come to the gRPC server. The message is plain
// ASCII without percent signs.
func (w *webWriter) end(code codes.Code, message string) {
	b := appendTrailer(nil, "grpc-status", strconv.Itoa(int(code)))
	w.finish(appendTrailer(appendTrailer(b, "grpc-message", message), errorMark, "1"))
}

func (w *webWriter) finish(trailers []byte) {
	w.waiting = append(w.waiting, trailerFlag)
	w.waiting = binary.BigEndian.AppendUint32(w.waiting, uint32(len(trailers)))
	w.waiting = append(w.waiting, trailers...)
	w.Flush()
}
