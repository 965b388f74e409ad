package rest

import (
	"net/http"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// hooks serves the configured hooks. They are no operations of the document, because their senders define the format.
type hooks struct{ frontend *httpapi.Frontend }

func (s hooks) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodPost {
		rejectMethod(w, r, http.MethodPost)
		return
	}
	s.frontend.ServeHook(w, r, httpapi.Route{Reject: reject})
}
