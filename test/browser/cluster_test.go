//go:build release

package browser

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// TestTheConsoleBehindAProxyOutlastsAnOutage runs scenarios/cluster.mjs on two gateways with real servers. A proxy
// serves them below a path, and alternates between them.
func TestTheConsoleBehindAProxyOutlastsAnOutage(t *testing.T) {
	testservices.NeedServers(t)
	testservices.NeedNode(t)
	testservices.Need(t, chromium())
	const path = "/ai/agents"
	public := http.NewServeMux()
	front := testservices.HTTPServer(t, public)
	t.Cleanup(front.Close)

	database := testservices.Postgres(t)
	direct := fmt.Sprint("127.0.0.1:", database.Port())
	toDatabase := faultproxy.New(t, direct)
	env := []string{
		"AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(),
		"AETHER_POSTGRES_URL=" + strings.Replace(database.URL(), direct, toDatabase.Addr(), 1),
		"AETHER_REDIS_URL=" + testservices.Redis(t).URL(),
		"AETHER_HTTP_PUBLIC_URL=" + front.URL + path,
	}
	pair := []*gateway{newGateway(t, "a", env, "serve"), newGateway(t, "b", env, "serve")}
	pair[0].Run(t, "migrate", "up")
	for _, g := range pair {
		t.Cleanup(g.finish)
		check(t, g.start())
		close(g.begun)
	}
	public.Handle(path+"/", http.StripPrefix(path, alternate(pair)))

	c := &control{gateways: map[string]*gateway{"a": pair[0], "b": pair[1], "alone": pair[0]}} // the harness asks the last for tokens
	t.Cleanup(c.stage.clear)
	verbs := http.NewServeMux()
	verbs.Handle("/", c.handler())
	for verb, isDown := range map[string]bool{"cut-database": true, "restore-database": false} {
		verbs.HandleFunc("POST /"+verb, func(w http.ResponseWriter, _ *http.Request) {
			toDatabase.Refuse(isDown)
			if isDown {
				toDatabase.Cut()
			}
			_, _ = io.WriteString(w, "null")
		})
	}
	server := testservices.HTTPServer(t, verbs)
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/cluster.mjs", "CONTROL="+server.URL, "PUBLIC_URL="+front.URL+path) {
		tell(t, line)
	}
}

// alternate returns a proxy that sends each request to the next gateway, with its Host header.
func alternate(gateways []*gateway) http.Handler {
	var requests atomic.Int64
	return &httputil.ReverseProxy{
		FlushInterval: -1,
		ErrorLog:      log.New(io.Discard, "", 0), // pages abort their streams
		Rewrite: func(r *httputil.ProxyRequest) {
			next := gateways[int(requests.Add(1))%len(gateways)]
			r.SetURL(&url.URL{Scheme: "http", Host: next.HTTP})
			r.Out.Host = r.In.Host
		},
	}
}
