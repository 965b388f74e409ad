//go:build release

package mcp

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestStockPackages(t *testing.T) {
	t.Parallel()
	one, two := testservices.Python(t, "../../../.cache", "stock/requirements-1.txt"), testservices.Python(t, "../../../.cache", "stock/requirements-2.txt")
	hosts := []stock{{"mcp1", one}, {"mcp2", two}}
	run := func(name string, test func(*testing.T)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t)
		})
	}
	for _, server := range append(hosts, stock{"fastmcp", two}) {
		run("features of "+server.name, func(t *testing.T) { testFeatures(t, server, hosts) })
		run("state of "+server.name, func(t *testing.T) { testState(t, server, hosts[0]) })
		run("HTTP of "+server.name, func(t *testing.T) { testHTTP(t, server, hosts, "http", "/mcp") })
		run("SSE of "+server.name, func(t *testing.T) { testHTTP(t, server, hosts, "sse", "/sse") })
	}
	for _, host := range hosts {
		run("silence for "+host.name, func(t *testing.T) { testSilence(t, host) })
		run("OAuth of "+host.name, func(t *testing.T) { testOAuth(t, host) })
	}
	run("tasks", func(t *testing.T) { testTasks(t, hosts[0]) })
	run("killed connector", func(t *testing.T) { testKilledConnector(t, hosts[0]) })
}
