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
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
)

// trailerFlag marks the frame of a gRPC-Web body that holds the trailers.
const trailerFlag = 0x80

func newBody(b []byte) io.Reader { return bytes.NewReader(b) }

// webWriter converts the gRPC server's output to a gRPC-Web response, whose body ends with the
// trailers. A client treats a body without trailers as truncated. One goroutine uses it.
type webWriter struct {
	rw       http.ResponseWriter
	control  *http.ResponseController
	text     bool
	timeout  time.Duration
	header   http.Header // the headers and trailers that the gRPC server sets
	began    bool
	rejected bool // the gRPC server answered with an HTTP error, whose body is discarded
	pending  []byte
	written  atomic.Int64 // in bytes; other goroutines may read it
}

func (w *webWriter) Header() http.Header { return w.header }

// WriteHeader implements [http.ResponseWriter]. The gRPC server uses a code other than 200 to
// reject a request that is not a valid call.
func (w *webWriter) WriteHeader(code int) {
	if code != http.StatusOK {
		w.rejected = true
	}
	w.begin()
}

// begin writes the response headers, once.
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
	h.Set("X-Accel-Buffering", "no") // disables buffering in proxies such as nginx
	w.rw.WriteHeader(http.StatusOK)
}

// Write implements [http.ResponseWriter]. It buffers until Flush, so that a message is sent
// together with its prefix.
func (w *webWriter) Write(b []byte) (int, error) {
	if w.rejected {
		return len(b), nil
	}
	w.pending = append(w.pending, b...)
	if len(b) > largeFrame {
		w.Flush() // gRPC frees b after this call, which must mean that it has left
	}
	return len(b), nil
}

// maxKept bounds the buffer that a stream keeps for its next message.
const maxKept = 4 << 10

// writePiece is how many bytes of a large message a client must read within the write timeout.
const writePiece = 64 << 10

// Flush implements [http.Flusher].
func (w *webWriter) Flush() {
	w.begin()
	// The deadline ends the stream of a client that does not read. It covers only this write, so an
	// idle stream stays open.
	_ = w.control.SetWriteDeadline(time.Now().Add(w.timeout))
	if len(w.pending) > 0 {
		out := w.pending
		if w.text {
			out = base64.StdEncoding.AppendEncode(nil, out)
		}
		for piece := range slices.Chunk(out, writePiece) {
			n, err := w.rw.Write(piece)
			if err != nil {
				break // a broken connection cancels the request's context
			}
			w.written.Add(int64(n))
			if n == writePiece {
				_ = w.control.SetWriteDeadline(time.Now().Add(w.timeout))
			}
		}
		w.pending = w.pending[:0]
		if cap(w.pending) > maxKept {
			w.pending = nil
		}
	}
	_ = w.control.Flush()
	_ = w.control.SetWriteDeadline(time.Time{})
}

// trailers ends the response with the status that the gRPC server set. Without a status the call
// was aborted, and trailers aborts the response.
func (w *webWriter) trailers() {
	if w.rejected {
		w.rejected = false
		w.end(codes.Internal, "malformed call")
		return
	}
	if w.header.Get("Grpc-Status") == "" {
		panic(http.ErrAbortHandler) // so that no proxy treats the response as complete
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

// end answers a call with a status that does not come from the gRPC server. The message must be
// plain ASCII without percent signs.
func (w *webWriter) end(code codes.Code, message string) {
	b := appendTrailer(nil, "grpc-status", strconv.Itoa(int(code)))
	w.finish(appendTrailer(appendTrailer(b, "grpc-message", message), errorMark, "1"))
}

func (w *webWriter) finish(trailers []byte) {
	w.pending = append(w.pending, trailerFlag)
	w.pending = binary.BigEndian.AppendUint32(w.pending, uint32(len(trailers)))
	w.pending = append(w.pending, trailers...)
	w.Flush()
}
