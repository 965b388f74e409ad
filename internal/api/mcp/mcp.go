// Package mcp serves the Model Context Protocol on the HTTP port. /mcp/ws/WORKSPACE offers a
// workspace's agents as four tools, which are views of calls. /mcp/ag/... passes requests on to a
// joined MCP server, over the HTTP proxy.
//
// It keeps no state, so any gateway can answer any request. Package httpapi authenticates the caller.
//
// A JSON-RPC error has the gateway's code in error.data.code. If a joined server fails to answer, that error has the
// HTTP status 200. A result's isError marks a failed or rejected call. An agent keeps working when its host
// disconnects, but a request to a joined server is then cancelled. A token that lacks a required scope gets 403 with
// insufficient_scope.
package mcp

import (
	"context"
	"net/http"
	"net/url"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Path begins the paths that a [Handler] serves.
const Path = "/mcp/"

// Handler serves [Path]. It is safe for concurrent use.
type Handler struct {
	frontend   *httpapi.Frontend
	connectors Connectors
	tools      http.Handler
}

// New returns a handler. It uses connectors only for requests that f has admitted.
func New(f *httpapi.Frontend, connectors Connectors) *Handler {
	return &Handler{frontend: f, connectors: connectors, tools: keepJSONAlive(catalog.JSONErrors(newTools()))}
}

// ServeHTTP implements [http.Handler].
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	workspace, joined, err := parsePath(r.URL.EscapedPath())
	route := httpapi.Route{Workspace: workspace, Opaque: !joined.IsZero(), Decoded: transcript.Cost, Reject: rejectFor(nil)}
	switch {
	case err != nil:
		h.frontend.Reject(w, r, route, err)
	case joined.IsZero():
		h.frontend.Serve(w, r.WithContext(context.WithValue(r.Context(), workspaceKey{}, workspace)), route, h.tools)
	default:
		route.MaxBody = catalog.MaxRequest
		h.frontend.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.serveJoined(w, r, joined) }))
	}
}

type workspaceKey struct{}

// workspaceOf returns the workspace in the URL of a tool's request.
func workspaceOf(ctx context.Context) string {
	workspace, _ := ctx.Value(workspaceKey{}).(string)
	return workspace
}

// parsePath returns the workspace that a path names, and the joined server if it names one.
func parsePath(escaped string) (workspace string, joined address.Address, err error) {
	unknown := wireerr.New(wireerr.NotFound, "the path must be /mcp/ws/WORKSPACE or /mcp/ag/WORKSPACE/IMPLEMENTATION/SPECIFIER")
	path := strings.TrimSuffix(strings.TrimPrefix(escaped, Path), "/")
	if name, ok := strings.CutPrefix(path, "ws/"); ok {
		if workspace, err = url.PathUnescape(name); err != nil || strings.Contains(name, "/") || address.ValidWorkspace(workspace) != nil {
			return "", joined, unknown
		}
		return workspace, joined, nil
	}
	a, rest, err := card.ParsePath(path)
	if err != nil || rest != "" || a.Prefix() == address.PrefixTaskBroadcast {
		return "", joined, unknown
	}
	return a.Workspace(), a, nil
}

// rejectFor writes rejections as JSON-RPC errors for a request body, which may be nil.
func rejectFor(body []byte) func(http.ResponseWriter, *http.Request, *httpapi.Rejection) {
	return func(w http.ResponseWriter, _ *http.Request, x *httpapi.Rejection) {
		catalog.Fail(w, body, x.Status, string(x.Err.Code), x.Err.Message)
	}
}
