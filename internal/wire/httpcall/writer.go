package httpcall

import (
	"context"
	"net/http"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// responseWriter sends a handler's response. A response of up to initialWindow bytes that the handler
// does not flush is one frame.
type responseWriter struct {
	s      *served
	method string
	header http.Header

	head     *aetherv1.ProxyHttpResponse // nil before WriteHeader
	headSent bool
	sniff    bool    // the handler set no Content-Type
	declared int64   // the Content-Length, or -1
	written  int64   // by the handler
	buf      *[]byte // the unsent bytes; may be nil
	err      error   // the response has ended
}

var _ http.Flusher = (*responseWriter)(nil)

// Fail ends a response with an error of the proxy instead of a status. If w does not belong to an
// [Endpoint], Fail writes the error's status.
func Fail(w http.ResponseWriter, err *Error) {
	switch w := w.(type) {
	case *responseWriter:
		w.fail(err)
	case interface{ Fail(*Error) }:
		w.Fail(err)
	case interface{ Unwrap() http.ResponseWriter }:
		Fail(w.Unwrap(), err)
	default:
		http.Error(w, err.Message, err.Status())
	}
}

// Header implements [http.ResponseWriter].
func (w *responseWriter) Header() http.Header { return w.header }

// WriteHeader implements [http.ResponseWriter]. The wire has no informational responses.
func (w *responseWriter) WriteHeader(status int) {
	if w.head != nil || status/100 == 1 {
		return
	}
	flat, cookies, size := flatten(w.header)
	_, typed := w.header["Content-Type"]
	w.head = &aetherv1.ProxyHttpResponse{RequestId: w.s.id, StatusCode: int32(status), Headers: flat, MoreCookies: cookies}
	w.declared, w.sniff = declaredLength(w.header), !typed && flat["Content-Encoding"] == ""
	if size > MaxHead {
		w.fail(Errorf(Reset, "the response headers have %d bytes; the limit is %d", size, MaxHead))
	}
}

// Write implements [http.ResponseWriter]. It blocks while the caller is behind.
func (w *responseWriter) Write(p []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	switch {
	case w.err == nil && w.s.ctx.Err() != nil:
		w.err = context.Cause(w.s.ctx)
	case !w.hasBody():
		return len(p), w.err
	case w.declared >= 0 && w.written+int64(len(p)) > w.declared:
		return 0, http.ErrContentLength
	}
	n := 0
	for n < len(p) && w.err == nil {
		if w.buf == nil {
			w.buf = chunkBuffer()
		}
		part := p[n:min(len(p), n+maxChunk-len(*w.buf))]
		*w.buf = append(*w.buf, part...)
		if n += len(part); len(*w.buf) > w.sendAbove() {
			w.send(false)
		}
	}
	w.written += int64(n)
	return n, w.err
}

// sendAbove returns how many bytes Write may hold back. A long response gets larger chunks.
func (w *responseWriter) sendAbove() int {
	return int(min(max(w.written/8, initialWindow), maxChunk-initialWindow))
}

func (w *responseWriter) hasBody() bool { return hasBody(w.method, int(w.head.GetStatusCode())) }

// Flush implements [http.Flusher].
func (w *responseWriter) Flush() { _ = w.FlushError() }

// FlushError is Flush for [http.ResponseController].
func (w *responseWriter) FlushError() error {
	w.WriteHeader(http.StatusOK)
	w.send(false)
	return w.err
}

// EnableFullDuplex is for [http.ResponseController]. A handler can always read while it writes.
func (w *responseWriter) EnableFullDuplex() error { return nil }

// send sends the head, if that is still due, and the buffered bytes.
func (w *responseWriter) send(fin bool) {
	if w.err != nil {
		return
	}
	buf := w.buf
	w.buf = nil
	if !w.headSent {
		w.headSent = true
		if w.sniff && buf != nil {
			w.head.Headers["Content-Type"] = http.DetectContentType(*buf)
		}
		if fin {
			var body mem.Buffer
			if buf != nil {
				w.head.Body, body = *buf, mem.NewBuffer(buf, bufpool.Frames)
			}
			w.err = w.s.e.o.Send(w.s.ctx, responseFrame(w.head), body)
			return
		}
		w.head.BodyChunked = true
		w.err = w.s.e.o.Send(w.s.ctx, responseFrame(w.head), nil)
	}
	if w.err == nil && (buf != nil || fin) {
		w.err = w.s.out.send(w.s.ctx, buf, fin)
	}
}

// finish completes the response after the handler has returned.
func (w *responseWriter) finish() {
	w.WriteHeader(http.StatusOK)
	if w.hasBody() && w.written < w.declared {
		w.fail(Errorf(Reset, "the response ended after %d of %d bytes", w.written, w.declared))
		return
	}
	w.send(true)
}

func (w *responseWriter) fail(err *Error) {
	if w.err == nil {
		w.err = err
		// A failure means that the call or the session has ended.
		_ = w.s.e.o.Send(w.s.ctx, responseFrame(err.Response(w.s.id)), nil)
	}
}
