package mcpjoin

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ownMeta begins the members of _meta that only the connector writes.
const ownMeta = "aether/"

// rejectingOwnMeta keeps a host from writing such a member into a request that is passed on as it is. A server that
// was written for the stdio transport trusts them.
func rejectingOwnMeta(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := bodyOf(r)
		reject := func(text string) { catalog.Fail(w, body, http.StatusBadRequest, string(wireerr.InvalidArgument), text) }
		switch {
		case len(body) == 0:
			next.ServeHTTP(w, r)
		case !json.Valid(body), r.Header["Content-Encoding"] != nil: // a lenient server could read what this check cannot
			reject("the body is not uncompressed JSON")
		case hasOwnMeta(body):
			reject("only the connector can write the members of _meta that begin with " + ownMeta)
		default:
			r.Header.Set("Content-Type", "application/json") // without a charset
			next.ServeHTTP(w, r)
		}
	})
}

// hasOwnMeta reads one message or a batch. It sees each duplicate of a member, in any letter case.
func hasOwnMeta(body []byte) bool {
	type request struct {
		Params struct {
			Meta ownMetaFinder `json:"_meta"`
		}
	}
	// The decoder skips a value of another type, such as a list of parameters, and goes on.
	batch := make([]request, 1)
	if bytes.HasPrefix(bytes.TrimSpace(body), []byte("[")) {
		_ = json.Unmarshal(body, &batch)
	} else {
		_ = json.Unmarshal(body, &batch[0])
	}
	for _, m := range batch {
		if m.Params.Meta.found {
			return true
		}
	}
	return false
}

// ownMetaFinder remembers whether any object that was decoded into it had a member of the connector.
type ownMetaFinder struct{ found bool }

// UnmarshalJSON implements [json.Unmarshaler].
func (f *ownMetaFinder) UnmarshalJSON(meta []byte) error {
	for name := range objectOf(meta) {
		f.found = f.found || strings.HasPrefix(strings.ToLower(name), ownMeta)
	}
	return nil
}
