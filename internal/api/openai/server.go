// Package openai lets clients of OpenAI's Chat Completions API call the gateway's agents. A model is an
// agent, and a completion is a view of a call up to its end or its next question.
//
// It keeps no state, so any gateway can answer any request. Package httpapi authenticates the caller.
//
// A completion's id is chatcmpl-CALL-N, where CALL is the call's id. The completion omits the agent's tool calls, and
// all named outputs but reasoning. Attachments must be data: URLs. A call that ends without success has the error code
// call_failed, call_cancelled or call_rejected, with the status 424 or 400, whichever the client's library does not
// retry.
//
// A call whose history comes from the request has the metadata key aether.history. In that history, the roles system
// and developer count as the user, and tool calls and their results are omitted.
//
// A reply that matches none of a question's choices gets the question again. A request without an idempotency key
// counts as a retry only by X-Stainless-Retry-Count, which OpenAI's SDKs send. If the gateway ends a stream itself, at
// a shutdown or when the token expires, the call continues.
//
// Without Aether-Parent-Id, the stored history keeps both versions of an edited message. If the user stops an answer,
// the chat loses track of its background calls, which the HTTP API can still read.
package openai

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Pattern matches the paths that [New] serves, as a pattern of [http.ServeMux].
const Pattern = "/v1/ws/{workspace}/openai/"

// New returns the handler of [Pattern]. It is safe for concurrent use.
func New(f *httpapi.Frontend) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc(Pattern+"{route...}", func(w http.ResponseWriter, r *http.Request) {
		route := httpapi.Route{Workspace: r.PathValue("workspace"), LinksOnly: true, Decoded: transcript.Cost, Reject: reject}
		f.ServeJSON(w, r, route, dispatch)
	})
	return mux
}

func dispatch(w http.ResponseWriter, r *http.Request) error {
	switch route := r.Method + " " + r.PathValue("route"); {
	case route == "GET models", strings.HasPrefix(route, "GET models/"):
		_, id, _ := strings.Cut(route, "/")
		return serveModels(w, r, id)
	case route == "POST chat/completions":
		return complete(w, r)
	}
	return wireerr.New(wireerr.NotFound, "the gateway serves only GET /models and POST /chat/completions; set the client to use Chat Completions")
}

type model struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// serveModels responds with one model, or without an id with the list.
func serveModels(w http.ResponseWriter, r *http.Request, id string) error {
	caller := httpapi.CallerOf(r.Context())
	agents, err := caller.Agents(r.Context())
	if err != nil {
		return err
	}
	models := []model{}
	for _, agent := range agents {
		m := model{ID: agent.Address, Object: "model", OwnedBy: caller.Workspace()}
		if to, err := address.Parse(agent.Address); err == nil && to.Prefix() == address.PrefixTaskBroadcast {
			m.ID = to.Implementation()
		}
		if id == m.ID || id == agent.Address {
			httpapi.WriteJSON(w, http.StatusOK, m)
			return nil
		}
		models = append(models, m)
	}
	if id != "" {
		return wireerr.New(wireerr.NotFound, "there is no such agent; GET /models lists them").WithField("model")
	}
	slices.SortFunc(models, func(a, b model) int { return cmp.Compare(a.ID, b.ID) })
	httpapi.WriteJSON(w, http.StatusOK, map[string]any{"object": "list", "data": models})
	return nil
}

// failure is the body of a response with an error, and the last event of a stream that has failed.
type failure struct {
	Error errorDetail `json:"error"`
}

type errorDetail struct {
	Message string `json:"message"`
	Type    string `json:"type"`
	Code    string `json:"code"`
	Param   string `json:"param,omitempty"`
}

// invalidRequest is the type of an error that a repeated request would get again.
const invalidRequest = "invalid_request_error"

func failureOf(e *wireerr.Error) failure {
	kind := invalidRequest
	if entry, _ := wireerr.Lookup(e.Code); entry.Fault == wireerr.Server {
		kind = "server_error"
	}
	return failure{errorDetail{Message: e.Message, Type: kind, Code: string(e.Code), Param: e.Field()}}
}

func reject(w http.ResponseWriter, _ *http.Request, x *httpapi.Rejection) {
	if x.Err.Code == wireerr.BudgetExceeded {
		w.Header().Set(shouldRetryHeader, "false") // a client would otherwise wait for the next day
	}
	httpapi.WriteJSON(w, x.Status, failureOf(x.Err))
}
