package httpapi

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// A body may have twice the largest payload, for base64 and escapes, and bodyOverhead more.
	bodyOverhead = 64 << 10
	// maxWrite is the most that one write deadline covers.
	maxWrite = 64 << 10
)

var errSlowBody = errors.New("front: incomplete body")

// bodyOf reads a body within the limit of its route.
func (f *Frontend) bodyOf(c *Caller, w *writer, r *http.Request, route Route) ([]byte, *wireerr.Error) {
	if route.streams {
		return nil, w.charge.claim.Grow(headCost(r))
	}
	if c.s.hasFiles() {
		route.MaxBody = cmp.Or(route.MaxBody, maxFileBody)
	}
	body, err := f.readBody(w, r, max(route.MaxBody, int64(2*c.s.Router.MaxPayload()+bodyOverhead)))
	switch {
	case err == nil || err.Code != wireerr.PayloadTooLarge:
	case c.s.hasFiles():
		err.Message += "; PUT a large file to " + c.baseURL + UploadPath + c.workspace + "/NAME, and send the uri of the response in its place"
	default:
		err.Message += "; an operator enables larger requests with the key files.url"
	}
	return body, err
}

// checkUncompressed rejects a body whose bytes are not its content.
func checkUncompressed(r *http.Request) *wireerr.Error {
	if encoding := r.Header.Get("Content-Encoding"); encoding != "" && !strings.EqualFold(encoding, "identity") {
		return wireerr.InvalidField("Content-Encoding", "the body must not be compressed")
	}
	return nil
}

// readPublicBody reads the body of a request that has no [Caller], and charges its memory to a name.
// The caller calls release, also after an error.
func (f *Frontend) readPublicBody(w http.ResponseWriter, r *http.Request, name string, limit int) (body []byte, release func(), err *wireerr.Error) {
	held := &charge{claim: f.services.Load().Memory.Claim(name)}
	if err := checkUncompressed(r); err != nil {
		return nil, held.claim.Release, err
	}
	body, err = f.readBody(&writer{control: http.NewResponseController(w), charge: held}, r, int64(limit))
	if err == nil {
		err = held.hold(decodedCopies * int64(len(body)))
	}
	return body, held.claim.Release, err
}

// readBody reads a request's whole body within the read timeout.
func (f *Frontend) readBody(w *writer, r *http.Request, limit int64) ([]byte, *wireerr.Error) {
	tooLarge := func() *wireerr.Error {
		return wireerr.New(wireerr.PayloadTooLarge, "the request body exceeds the limit of %d bytes", limit)
	}
	if r.ContentLength > limit {
		return nil, tooLarge()
	}
	if err := w.charge.claim.Grow(headCost(r)); err != nil {
		return nil, err
	}
	timeout := f.o.ReadTimeout * time.Duration(1+r.ContentLength/(4<<20))
	_ = w.control.SetReadDeadline(time.Now().Add(timeout))
	body, err := w.charge.claim.ReadAll(io.LimitReader(r.Body, limit+1))
	switch full, isFull := errors.AsType[*wireerr.Error](err); {
	case isFull:
		return nil, full
	case err != nil:
		return nil, wireerr.New(wireerr.InvalidArgument, "the request body did not arrive within %s", timeout).Because(errSlowBody)
	case int64(len(body)) > limit:
		return nil, tooLarge()
	}
	_ = w.control.SetReadDeadline(time.Time{})
	_ = w.control.SetWriteDeadline(time.Time{})
	return body, nil
}

// admitted returns the request that a protocol's handler gets.
func admitted(ctx context.Context, r *http.Request, body []byte) *http.Request {
	r = r.Clone(ctx)
	for _, name := range []string{"Authorization", "Proxy-Authorization", "Cookie"} {
		r.Header.Del(name)
	}
	r.Body, r.ContentLength, r.TransferEncoding = http.NoBody, int64(len(body)), nil
	if len(body) > 0 {
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	return r
}

// writer gives each write of a response its own deadline, and sets none between writes. It charges
// a write that the handler's charge does not cover.
type writer struct {
	http.ResponseWriter
	control *http.ResponseController
	timeout time.Duration
	charge  *charge

	mu    sync.Mutex
	ended bool // the deadline is final
}

// limit sets the write deadline to d from now; 0 clears it.
func (w *writer) limit(d time.Duration, final bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ended {
		return
	}
	var deadline time.Time
	w.ended = final
	if d > 0 {
		deadline = time.Now().Add(d)
	}
	_ = w.control.SetWriteDeadline(deadline)
}

func (w *writer) Write(p []byte) (written int, err error) {
	defer w.limit(0, false)
	if uncovered := int64(len(p)) - w.charge.handler.Load(); uncovered > operationCost {
		claim := w.charge.forWrite()
		claim.Adjust(responseCopies * uncovered)
		defer claim.Adjust(-responseCopies * uncovered)
	}
	for first := true; err == nil && (first || written < len(p)); first = false {
		w.limit(w.timeout, false)
		var n int
		n, err = w.ResponseWriter.Write(p[written:min(written+maxWrite, len(p))])
		written += n
	}
	return written, err
}

// FlushError is used by [http.ResponseController].
func (w *writer) FlushError() error {
	w.limit(w.timeout, false)
	defer w.limit(0, false)
	return w.control.Flush()
}

// Flush implements [http.Flusher]. After an error, the next write fails.
func (w *writer) Flush() { _ = w.FlushError() }

// Unwrap is used by [http.ResponseController].
func (w *writer) Unwrap() http.ResponseWriter { return w.ResponseWriter }
