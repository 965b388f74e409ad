package console

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

const (
	// AgentsPath, followed by a workspace, lists the agents that the caller may call there.
	AgentsPath = "/console/agents/"
	// maxAgents bounds that list. Agents without a card are dropped first.
	maxAgents = 200
)

// Agents returns the handler of [AgentsPath]. It lists the agents that have a card, and the targets.
func Agents(f *httpapi.Frontend) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		protect(w.Header())
		w.Header().Set("Cache-Control", "no-store")
		route := httpapi.Route{Workspace: strings.TrimPrefix(r.URL.Path, AgentsPath)}
		f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			list, err := httpapi.CallerOf(r.Context()).Agents(r.Context())
			if err != nil {
				f.Reject(w, r, route, err)
				return
			}
			list = list[:min(len(list), maxAgents)]
			slices.SortFunc(list, func(a, b httpapi.Agent) int {
				return cmp.Or(cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), cmp.Compare(a.Address, b.Address))
			})
			writeJSON(w, http.StatusOK, list)
		}))
	})
}
