package mcp

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const eventsType = "text/event-stream"

// respond passes a joined server's response on, as it arrives.
func respond(ctx context.Context, w http.ResponseWriter, request []byte, response *http.Response) {
	mediaType, _, _ := mime.ParseMediaType(response.Header.Get("Content-Type"))
	if err := checkResponse(response, mediaType); err != nil {
		failCall(w, request, err)
		return
	}
	h := w.Header()
	copyHeaders(h, response.Header, "Content-Type", "Allow", "Retry-After")
	protect(h)
	w.WriteHeader(response.StatusCode)
	var complete bool
	if mediaType == eventsType {
		complete = copyEvents(ctx, w, request, response.Body)
	} else {
		_, err := io.Copy(w, response.Body)
		complete = err == nil
	}
	if !complete {
		panic(http.ErrAbortHandler) // a part of a response must not look like the whole
	}
}

// protect sets the headers of each response that has a joined server's content.
func protect(h http.Header) {
	// The console has the same origin, so a browser must not run what a server sends.
	h.Set("Content-Security-Policy", "sandbox")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no")
}

// checkResponse rejects a response that an MCP client would misread.
func checkResponse(response *http.Response, mediaType string) error {
	switch status := response.StatusCode; {
	case status == http.StatusUnauthorized:
		return httpcall.Errorf(httpcall.Reset, "the joined server asks for a credential; see the connector's --mcp-token-file")
	case status/100 == 3:
		return httpcall.Errorf(httpcall.Reset, "the joined server redirects with the status %d; join the URL that it redirects to", status)
	case status == http.StatusOK && response.Request.Method != http.MethodDelete && response.ContentLength != 0 && mediaType != jsonType && mediaType != eventsType:
		return httpcall.Errorf(httpcall.Reset, "the joined server responded with the content type %.64q, which is not MCP", mediaType)
	}
	return nil
}

// copyEvents copies an event stream and keeps it alive. It reports a failure between two events as a
// JSON-RPC error. It returns false if the stream is broken and the client does not know.
func copyEvents(ctx context.Context, w http.ResponseWriter, request []byte, events io.Reader) bool {
	out := &eventWriter{w: w, tail: []byte("\n\n")}
	_, _ = out.Write(nil) // sends the head; a failure recurs at the next write
	done := make(chan struct{})
	var keepAlive sync.WaitGroup
	keepAlive.Go(func() {
		tick := time.NewTicker(httpapi.KeepAlive)
		defer tick.Stop()
		for {
			select {
			case <-done:
				return
			case <-tick.C:
				out.insert([]byte(httpapi.KeepAliveClearingID)) // MCP clients resume from the last id that was not empty
			}
		}
	})
	_, err := io.Copy(out, events)
	close(done)
	keepAlive.Wait()
	if err == nil {
		return true
	}
	_, code, text := failure(cause(ctx, err))
	message, isCall := catalog.Failure(request, code, text)
	return isCall && out.insert(fmt.Appendf(nil, "event: message\ndata: %s\n\n", message))
}

// eventWriter flushes each write, and knows whether the stream is between two events.
type eventWriter struct {
	mu   sync.Mutex
	w    http.ResponseWriter
	tail []byte // the last bytes of the stream
}

const tailBytes = len("\n\r\n")

func (e *eventWriter) Write(p []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.tail = append(e.tail, p[max(0, len(p)-tailBytes):]...)
	e.tail = e.tail[max(0, len(e.tail)-tailBytes):]
	return e.send(p)
}

// insert writes an event of the gateway's own, if the stream is between two events.
func (e *eventWriter) insert(event []byte) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !bytes.HasSuffix(e.tail, []byte("\n\n")) && !bytes.HasSuffix(e.tail, []byte("\n\r\n")) {
		return false
	}
	_, err := e.send(event)
	return err == nil
}

func (e *eventWriter) send(p []byte) (int, error) {
	n, err := e.w.Write(p)
	if err == nil {
		err = http.NewResponseController(e.w).Flush()
	}
	return n, err
}
