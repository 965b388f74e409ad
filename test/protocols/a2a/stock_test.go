//go:build release && unix

package a2a

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// TestStockServers runs each scenario directly, as a control, and then through the gateway. It is not
// parallel, because it shares an installation with TestOfficialClients.
func TestStockServers(t *testing.T) {
	current, legacy := testservices.Python(t, cache, "clients/requirements.txt"), testservices.Python(t, cache, "stock/requirements.txt")
	g := testgateway.New(t).StartDev(t)
	compiled := []string{"PYTHONDONTWRITEBYTECODE="}
	token := func(args ...string) string {
		return g.Run(t, append([]string{"token", "create", "--workspace", "shop"}, args...)...)
	}
	user := token("--kind", "user", "--user", "ann")
	database, err := url.Parse(testservices.Postgres(t).URL())
	must(t, err)
	database.Scheme, database.RawQuery = "postgresql+asyncpg", ""

	for _, s := range []struct {
		name, python, program, database string
		// prefix is the path that a proxy strips.
		prefix string
		// scenarios are those of client.py, and legacyScenarios those of legacy_client.py.
		scenarios, legacyScenarios string
	}{
		{"postgres", current, "server.py", database.String(), "", "conversation crash sign_in subscribe early_error listing", ""},
		{"legacy", legacy, "server.py", "", "", "conversation crash sign_in", "extensions adk_conversation"},
		{"proxied", current, "server.py", "", "/agents/stock", "conversation", ""},
		{"legacy-proxied", legacy, "server.py", "", "/agents/stock", "conversation", ""},
		{"adk", legacy, "adk_server.py", "", "", "conversation", "adk_conversation"},
	} {
		t.Run(s.name, func(t *testing.T) {
			local := &url.URL{Scheme: "http", Host: testservices.FreeAddr(t), Path: "/"}
			direct, joined := local.String(), fmt.Sprintf("http://%s/a2a/ag/shop/%s/1/", g.HTTP, s.name)
			if s.prefix != "" {
				proxy := httptest.NewServer(http.StripPrefix(s.prefix, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					_ = http.NewResponseController(w).EnableFullDuplex() // or an early response cuts the request
					httputil.NewSingleHostReverseProxy(local).ServeHTTP(w, r)
				})))
				t.Cleanup(proxy.Close)
				direct = proxy.URL + s.prefix + "/"
			}
			start(t, "Uvicorn running", compiled, s.python, "stock/"+s.program, local.Port(), direct, s.database)
			start(t, joined, []string{"AETHER_ADDR=" + g.GRPC, "AETHER_TOKEN=" + token("--kind", "agent", "--impl", s.name, "--spec", "1")},
				g.Program, "join", "--as", "ag::shop::"+s.name+"::1", "--a2a", local.String())
			for _, c := range [][3]string{{current, "stock/client.py", s.scenarios}, {legacy, "stock/legacy_client.py", s.legacyScenarios}} {
				for scenario := range strings.FieldsSeq(c[2]) {
					for _, way := range [][2]string{{"direct", direct}, {"joined", joined}} {
						t.Run(scenario+" "+way[0], func(t *testing.T) {
							run(t, compiled, c[0], c[1], scenario, way[1], user, filepath.Join(t.TempDir(), "gate"))
						})
					}
				}
			}
		})
	}
}
