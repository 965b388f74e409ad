package mcpjoin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// callerKey is the member of _meta in which a server on standard input gets the verified caller.
const callerKey = "aether/caller"

// bridge passes the requests of a stateless HTTP server on to one session.
type bridge struct {
	session  *sdk.ClientSession
	progress *progressRoutes
}

// requestKey holds the HTTP request. The library passes on the values of its context, but not its end.
type requestKey struct{}

func newBridge(session *sdk.ClientSession, progress *progressRoutes) http.Handler {
	about := session.InitializeResult()
	server := sdk.NewServer(cmp.Or(about.ServerInfo, &sdk.Implementation{Name: "unnamed"}), &sdk.ServerOptions{
		Instructions: about.Instructions, Capabilities: bridged(cmp.Or(about.Capabilities, &sdk.ServerCapabilities{})),
	})
	server.AddReceivingMiddleware((&bridge{session, progress}).intercept)
	handler := sdk.NewStreamableHTTPHandler(func(*http.Request) *sdk.Server { return server }, &sdk.StreamableHTTPOptions{
		Stateless: true, MaxRequestBodyBytes: maxBody, StreamKeepAlive: -1, // a keep-alive would hide a hung server from the proxy's idle timeout
	})
	return catalog.JSONErrors(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handler.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), requestKey{}, r)))
	}))
}

// bridged returns the capabilities that need no session between the caller and the server.
func bridged(all *sdk.ServerCapabilities) *sdk.ServerCapabilities {
	c := &sdk.ServerCapabilities{Completions: all.Completions}
	if all.Tools != nil {
		c.Tools = &sdk.ToolCapabilities{}
	}
	if all.Prompts != nil {
		c.Prompts = &sdk.PromptCapabilities{}
	}
	if all.Resources != nil {
		c.Resources = &sdk.ResourceCapabilities{}
	}
	return c
}

func (b *bridge) intercept(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
		r, ok := ctx.Value(requestKey{}).(*http.Request)
		if !ok {
			return nil, errors.New("the request did not come over HTTP")
		}
		x := &bridgedRequest{bridge: b, ctx: ctx, http: r, mcp: req}
		switch s := b.session; params := req.GetParams().(type) {
		case *sdk.CallToolParamsRaw:
			call := &sdk.CallToolParams{Meta: params.Meta, Name: params.Name}
			if params.Arguments != nil {
				call.Arguments = params.Arguments
			}
			return forward(x, s.CallTool, call)
		case *sdk.GetPromptParams:
			return forward(x, s.GetPrompt, params)
		case *sdk.CompleteParams:
			return forward(x, s.Complete, params)
		case *sdk.ReadResourceParams:
			return forward(x, s.ReadResource, params)
		case *sdk.ListToolsParams:
			return forward(x, s.ListTools, params)
		case *sdk.ListPromptsParams:
			return forward(x, s.ListPrompts, params)
		case *sdk.ListResourcesParams:
			return forward(x, s.ListResources, params)
		case *sdk.ListResourceTemplatesParams:
			return forward(x, s.ListResourceTemplates, params)
		}
		return next(ctx, method, req)
	}
}

// bridgedRequest is one request that is passed on.
type bridgedRequest struct {
	*bridge
	ctx  context.Context // the library's, which ties notifications to the response
	http *http.Request
	mcp  sdk.Request
}

// forward makes a request of the server. params may be nil.
func forward[P, R any, PP interface {
	*P
	sdk.Params
}, PR interface {
	*R
	sdk.Result
}](x *bridgedRequest, send func(context.Context, PP) (PR, error), params PP) (sdk.Result, error) {
	if params == nil {
		params = new(P)
	}
	meta := ownMeta(params.GetMeta())
	meta[callerKey] = x.http.Header.Get(client.HTTPCallerHeader)
	if token, ok := meta["progressToken"]; ok {
		own, stop := x.progress.open(func(p *sdk.ProgressNotificationParams) {
			if session, ok := x.mcp.GetSession().(*sdk.ServerSession); ok {
				p.ProgressToken = token
				_ = session.NotifyProgress(x.ctx, p) // fails only if the caller has hung up
			}
		})
		defer stop()
		meta["progressToken"] = own
	}
	params.SetMeta(meta)
	var ttl int
	shared, err := send(context.WithValue(x.http.Context(), ttlKey{}, &ttl), params)
	if rejected, ok := errors.AsType[*jsonrpc.Error](err); ok {
		return nil, rejected
	} else if err != nil {
		return nil, rpcError(httpcall.Errorf(httpcall.Reset, "the server did not answer: %v", err))
	}
	// The session keeps lists of tools, and the library's server changes them.
	result := PR(new(*shared))
	result.SetMeta(ownMeta(result.GetMeta()))
	if hints := cachingOf(result); hints != nil {
		*hints = sdk.Cacheable{TTLMs: ttl, CacheScope: "private"}
	}
	return result, nil
}

// ttlKey holds the *int in which [uncached] leaves the lifetime of a result.
type ttlKey struct{}

// uncached is the session's middleware that removes the lifetime from each result. The library caches
// by URI or cursor alone, so it would give one caller's result to another.
func uncached(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
		result, err := next(ctx, method, req)
		if err != nil {
			return result, err
		}
		if hints := cachingOf(result); hints != nil {
			if ttl, ok := ctx.Value(ttlKey{}).(*int); ok {
				*ttl = hints.TTLMs
			}
			hints.TTLMs = 0
		}
		return result, nil
	}
}

// cachingOf returns the caching hints of a result, or nil if its type has none.
func cachingOf(result sdk.Result) *sdk.Cacheable {
	switch r := result.(type) {
	case *sdk.ReadResourceResult:
		return &r.Cacheable
	case *sdk.ListToolsResult:
		return &r.Cacheable
	case *sdk.ListPromptsResult:
		return &r.Cacheable
	case *sdk.ListResourcesResult:
		return &r.Cacheable
	case *sdk.ListResourceTemplatesResult:
		return &r.Cacheable
	}
	return nil
}

// rpcError returns a failure of the connector in the form of the gateway's own errors.
func rpcError(e *httpcall.Error) *jsonrpc.Error {
	return &jsonrpc.Error{Code: catalog.CodeServer, Message: e.Message, Data: fmt.Appendf(nil, `{"code":%q}`, e.KindName())}
}

// ownMeta returns a copy of _meta without the members that describe one hop of the protocol.
func ownMeta(all map[string]any) map[string]any {
	meta := map[string]any{}
	maps.Copy(meta, all)
	maps.DeleteFunc(meta, func(name string, _ any) bool { return strings.HasPrefix(name, "io.modelcontextprotocol/") })
	return meta
}
