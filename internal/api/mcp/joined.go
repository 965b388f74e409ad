package mcp

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Connectors reaches the connectors of joined servers. It is safe for concurrent use.
type Connectors interface {
	// RoundTrip makes one call over the HTTP proxy. Its own errors are [*httpcall.Error]s.
	// mayGrow is [httpcall.Options.MayGrow].
	RoundTrip(from *httpapi.Caller, to address.Address, r *http.Request, mayGrow func(int) bool) (*http.Response, error)
	// LaunchAndWait launches a connector if it is offline, and waits until it has connected.
	LaunchAndWait(ctx context.Context, a address.Address, caller string) error
}

// maxSummons bounds the waits for a connector in one request. The nth is followed by a delay of n²
// steps, so they span about 30 s.
const (
	maxSummons = 25
	summonStep = 6 * time.Millisecond
)

const (
	// callCost covers the first window of a joined server's response and the buffer that copies it, in bytes.
	callCost = 96 << 10
	// maxWindowGrowth bounds the further bytes that the server may send ahead of the client.
	maxWindowGrowth = 1 << 20
	// catalogCopies is the memory of an answer from a catalog, as a multiple of the catalog's size.
	catalogCopies = 4
)

// serveJoined passes a request to a joined server, or answers it from the stored catalog.
func (h *Handler) serveJoined(w http.ResponseWriter, r *http.Request, to address.Address) {
	body, _ := io.ReadAll(r.Body) // the frontend has read it into memory
	if r.Method != http.MethodPost && r.Method != http.MethodGet && r.Method != http.MethodDelete {
		w.Header().Set("Allow", "GET, POST, DELETE")
		catalog.Fail(w, body, http.StatusMethodNotAllowed, string(wireerr.InvalidArgument), "the method must be GET, POST or DELETE")
		return
	}
	ctx, c := r.Context(), httpapi.CallerOf(r.Context())
	entry, err := c.Card(ctx, to)
	if err != nil && wireerr.From(err).Code == wireerr.PermissionDenied {
		recordTool(c, to, body, true)
	}
	if err == nil && entry.Card.GetProtocol() != aetherv1.AgentCard_PROTOCOL_MCP {
		err = wireerr.New(wireerr.NotFound, "%s is not an MCP server; the tool ask at %sws/%s calls it", to, Path, to.Workspace())
	}
	if err == nil {
		err = httpapi.Keep(ctx, callCost)
	}
	var whole joinedBody
	if err == nil {
		whole, err = resolveUploads(ctx, body)
	}
	if err != nil {
		h.frontend.Reject(w, r, httpapi.Route{Reject: rejectFor(body)}, err)
		return
	}
	early := keepAlive(w, r, body, eventsType)
	defer early.finish()
	w = early
	response, err := h.send(r, whole, to)
	if offline(err) {
		if err := httpapi.Hold(ctx, catalogCopies*int64(len(entry.Card.GetDocument()))+budget.JSON(body, catalog.Depth).Overhead); err != nil {
			h.frontend.Reject(w, r, httpapi.Route{Reject: rejectFor(body)}, err)
			return
		}
		if stored, bad := catalog.Decode(entry.Card.GetDocument()); bad == nil && stored.Answer(w, r, body, address.Owner(c.Identity)) {
			return
		}
		c.Release()
		err = whenOnline(ctx, func() (err error) {
			if err = h.connectors.LaunchAndWait(ctx, to, c.Identity); err == nil {
				response, err = h.send(r, whole, to) //nolint:bodyclose // closed below
			}
			return err
		})
	}
	if err != nil {
		if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
			c.CountRefusal(ctx, rejected.Code)
		}
		failCall(w, body, cause(ctx, err))
		return
	}
	defer response.Body.Close()
	recordTool(c, to, body, response.Header.Get(catalog.DeniedHeader) != "")
	c.Release()
	respond(ctx, w, body, response)
}

// recordTool audits a request if it calls a tool.
func recordTool(c *httpapi.Caller, to address.Address, body []byte, denied bool) {
	if tool := catalog.CalledTool(body); tool != "" {
		c.RecordTool(to.String(), tool, denied)
	}
}

// whenOnline repeats a call while its connector is offline. The directory lists a connector during
// its handshake, before it takes calls, and shortly after it has left.
func whenOnline(ctx context.Context, call func() error) error {
	for n := 1; ; n++ {
		err := call()
		if !offline(err) || n == maxSummons {
			return err
		}
		if !delay.Sleep(ctx, time.Duration(n*n)*summonStep) {
			return err
		}
	}
}

// offline reports whether a call failed before the connector saw it, so that it may be sent again.
func offline(err error) bool {
	e, ok := errors.AsType[*httpcall.Error](err)
	return ok && e.Offline
}

// send sends a request's method, its protocol headers and its body. The path and the query stay
// behind, so that a caller cannot reach anything but the joined URL.
func (h *Handler) send(r *http.Request, body joinedBody, to address.Address) (*http.Response, error) {
	out, err := body.request(r.Context(), r.Method)
	if err != nil {
		return nil, err
	}
	c := httpapi.CallerOf(r.Context())
	copyHeaders(out.Header, r.Header, "Accept", "Content-Type", "Last-Event-Id")
	for name, value := range c.Trace {
		out.Header.Set(name, value)
	}
	grown := 0
	return h.connectors.RoundTrip(c, to, out, func(bytes int) bool {
		if grown+bytes > maxWindowGrowth || httpapi.Keep(out.Context(), int64(bytes)) != nil {
			return false
		}
		grown += bytes
		return true
	})
}

// copyHeaders copies the Mcp-* headers and the named ones.
func copyHeaders(to, from http.Header, names ...string) {
	for name, values := range from {
		if strings.HasPrefix(name, "Mcp-") || slices.Contains(names, name) {
			to[name] = values
		}
	}
}

// cause prefers the reason for which the frontend has ended a request to the error that this caused.
func cause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// failure returns the status, the code and the text for a call that has failed.
func failure(err error) (status int, code, text string) {
	if e, ok := errors.AsType[*httpcall.Error](err); ok {
		return e.Status(), e.KindName(), e.Message
	}
	e := wireerr.From(err)
	return http.StatusServiceUnavailable, string(e.Code), e.Message
}

// failCall reports that a request got no valid response from the joined server.
func failCall(w http.ResponseWriter, request []byte, err error) {
	if e, ok := errors.AsType[*httpcall.Error](err); ok {
		httpapi.SetRetryAfter(w.Header(), e.RetryAfter)
	}
	status, code, text := failure(err)
	if _, isCall := catalog.Failure(request, code, text); isCall && status >= http.StatusInternalServerError {
		status = http.StatusOK // clients discard the body of a 5xx response, and the reason with it
	}
	catalog.Fail(w, request, status, code, text)
}
