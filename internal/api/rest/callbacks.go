package rest

import (
	"net/http"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// callbacks serves the URLs of callbacks. They are no operations of the document, because no client builds one.
type callbacks struct{ frontend *httpapi.Frontend }

func (s callbacks) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// A GET has no effect, because mail scanners and link previews fetch any URL that they see.
	if r.Method != http.MethodPost && r.Method != http.MethodOptions {
		rejectMethod(w, r, http.MethodPost)
		return
	}
	s.frontend.ServeCallback(w, r, httpapi.Route{Reject: rejectCallback})
}

// rejectCallback reports an ended call with the status at which senders stop their retries.
func rejectCallback(w http.ResponseWriter, r *http.Request, x *httpapi.Rejection) {
	if x.Err.Code == wireerr.TurnEnded {
		x.Status = http.StatusGone
	}
	reject(w, r, x)
}
