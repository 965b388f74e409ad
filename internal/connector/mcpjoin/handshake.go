package mcpjoin

import (
	"context"
	"errors"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

const (
	// discoverTimeout is how long server/discover may be unanswered before the server also gets initialize.
	discoverTimeout = 5 * time.Second
	// legacyRevision is the last revision that begins with initialize.
	legacyRevision = "2025-11-25"
)

var errLegacy = errors.New("the server needs initialize")

type reply struct {
	result sdk.Result
	err    error
}

// handshake returns the middleware for one connect, which start limits.
//
// A server that is silent after server/discover is either old or still starting. After patience it
// therefore gets initialize too, while server/discover stays open. If it accepts initialize, that
// begins the session. Otherwise its answer to server/discover does.
func handshake(start context.Context, self *sdk.Implementation, patience time.Duration) sdk.Middleware {
	return func(next sdk.MethodHandler) sdk.MethodHandler {
		var initialized *reply // the library sends both methods from one goroutine
		return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
			if method == "initialize" && initialized != nil {
				return initialized.result, initialized.err
			}
			session, ok := req.GetSession().(*sdk.ClientSession)
			if !ok || method != "server/discover" || initialized != nil {
				return next(ctx, method, req)
			}
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			discovered := make(chan reply, 1)
			go func() {
				result, err := next(ctx, method, req)
				discovered <- reply{result, err}
			}()
			select {
			case r := <-discovered:
				return r.result, r.err
			case <-time.After(patience):
			}
			result, err := next(start, "initialize", &sdk.InitializeRequest{Session: session, Params: &sdk.InitializeParams{
				ProtocolVersion: legacyRevision, ClientInfo: self, Capabilities: &sdk.ClientCapabilities{},
			}})
			if initialized = (&reply{result, err}); err == nil {
				return nil, errLegacy
			}
			select {
			case r := <-discovered:
				return r.result, r.err
			case <-time.After(discoverTimeout):
				return nil, errLegacy
			}
		}
	}
}
