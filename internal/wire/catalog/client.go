package catalog

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"time"
)

// cancelTimeout bounds the notification that a request is cancelled.
const cancelTimeout = 2 * time.Second

// outageStatuses say that a server takes no request at the moment, whatever its method.
var outageStatuses = []int{http.StatusUnauthorized, http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout}

// ResponseError is a JSON-RPC error in response to a request.
type ResponseError struct {
	Code    int             `json:"code"`
	Message string          `json:"message"`
	Data    json.RawMessage `json:"data,omitempty"`
	status  int             // of the HTTP response
}

func (e *ResponseError) Error() string { return e.Message }

// Client makes a connector's own requests. It declares no capabilities, and is not safe for concurrent use.
type Client struct{ probe }

// Client returns a client of the catalog's server, in the legacy revision if the server has that.
// server must accept deferred sessions. All clients of one owner share a session.
func (c *Catalog) Client(server http.Handler, owner string) *Client {
	header := http.Header{versionHeader: {modern}}
	if len(c.Initialize) > 0 {
		header.Set(versionHeader, member[string](c.Initialize, "protocolVersion"))
	}
	if c.Sessions {
		header.Set(SessionHeader, deferredID("calls", owner, encode(initializeParams())))
	}
	return &Client{probe{server: server, header: header}}
}

// Modern reports whether the client speaks the revision in which headers repeat parts of a request.
func (c *Client) Modern() bool { return c.header.Get(versionHeader) == modern }

// Ping begins the session of a legacy client, and checks that the server responds. It need not know the method.
func (c *Client) Ping(ctx context.Context) error {
	_, err := c.call(ctx, "ping", nil)
	if e, responded := errors.AsType[*ResponseError](err); responded && !slices.Contains(outageStatuses, e.status) {
		return nil
	}
	return err
}

// Tools returns the server's tools, from all pages.
func (c *Client) Tools(ctx context.Context) ([]json.RawMessage, error) { return c.list(ctx, lists[0]) }

// CallTool calls a tool with further headers, and cancels it when ctx ends. It is the client's last request.
func (c *Client) CallTool(ctx context.Context, name string, arguments json.RawMessage, header http.Header) (map[string]json.RawMessage, error) {
	maps.Copy(c.header, header)
	result, err := c.call(ctx, "tools/call", object{"name": encode(name), "arguments": arguments})
	if err != nil && ctx.Err() != nil && !c.Modern() { // in the modern revision, hanging up cancels
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cancelTimeout)
		defer cancel()
		notice := message{Version: "2.0", Method: "notifications/cancelled", Params: object{"requestId": c.lastID}}
		c.send(ctx, http.MethodPost, notice.Method, encode(notice))
	}
	return result, err
}
