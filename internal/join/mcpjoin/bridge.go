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
	"github.com/aether-gateway/gateway/internal/httpcall"
	"github.com/aether-gateway/gateway/internal/mcp/catalog"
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
		x := &exchange{bridge: b, ctx: ctx, http: r, mcp: req}
		switch s := b.session; params := req.GetParams().(type) {
		case *sdk.CallToolParamsRaw:
			call := &sdk.CallToolParams{Meta: params.Meta, Name: params.Name}
			if params.Arguments != nil {
				call.Arguments = params.Arguments
			}
			return forward(x, s.CallTool, call, nil)
		case *sdk.GetPromptParams:
			return forward(x, s.GetPrompt, params, nil)
		case *sdk.CompleteParams:
			return forward(x, s.Complete, params, nil)
		case *sdk.ReadResourceParams:
			return forward(x, s.ReadResource, params, func(r *sdk.ReadResourceResult) *sdk.Cacheable { return &r.Cacheable })
		case *sdk.ListToolsParams:
			return forward(x, s.ListTools, params, func(r *sdk.ListToolsResult) *sdk.Cacheable { return &r.Cacheable })
		case *sdk.ListPromptsParams:
			return forward(x, s.ListPrompts, params, func(r *sdk.ListPromptsResult) *sdk.Cacheable { return &r.Cacheable })
		case *sdk.ListResourcesParams:
			return forward(x, s.ListResources, params, func(r *sdk.ListResourcesResult) *sdk.Cacheable { return &r.Cacheable })
		case *sdk.ListResourceTemplatesParams:
			return forward(x, s.ListResourceTemplates, params, func(r *sdk.ListResourceTemplatesResult) *sdk.Cacheable { return &r.Cacheable })
		}
		return next(ctx, method, req)
	}
}

// exchange is one request that is passed on.
type exchange struct {
	*bridge
	ctx  context.Context // the library's, which ties notifications to the response
	http *http.Request
	mcp  sdk.Request
}

// forward makes a request of the server. params may be nil, and so may caching, which returns the
// caching hints of a result.
func forward[P, R any, PP interface {
	*P
	sdk.Params
}, PR interface {
	*R
	sdk.Result
}](x *exchange, send func(context.Context, PP) (PR, error), params PP, caching func(PR) *sdk.Cacheable) (sdk.Result, error) {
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
	shared, err := send(x.http.Context(), params)
	if rejected, ok := errors.AsType[*jsonrpc.Error](err); ok {
		return nil, rejected
	} else if err != nil {
		return nil, rpcError(httpcall.Errorf(httpcall.Reset, "the server did not answer: %v", err))
	}
	// The session caches results, and the library's server changes them.
	result := PR(new(*shared))
	result.SetMeta(ownMeta(result.GetMeta()))
	if caching != nil {
		caching(result).CacheScope = "private"
	}
	return result, nil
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
