package agent

import (
	"net/http"

	"github.com/aether-gateway/gateway/client"
)

// served has an agent's handlers of calls and HTTP requests. Both may be nil.
type served struct {
	call    client.CallHandler
	options []client.ServeOption
	http    http.Handler
}

// OnCall answers the calls to the agent under [Agent.Run] or [Host]. The handler is resumable, as with
// [client.Run]. OnCall panics if the agent already has such a handler.
func OnCall(a *Agent, handler client.CallHandler, opts ...client.ServeOption) {
	if a.served.call != nil {
		panic("agent: calls already have a handler")
	}
	a.served.call, a.served.options = handler, opts
}

// OnHTTP serves the HTTP requests to the agent, as a [client.Options.HTTPHandler] does. A request does not launch an
// offline agent. OnHTTP panics if the agent already has such a handler.
func OnHTTP(a *Agent, handler http.Handler) {
	if a.served.http != nil {
		panic("agent: HTTP requests already have a handler")
	}
	a.served.http = handler
}
