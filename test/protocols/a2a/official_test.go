//go:build release && unix

package a2a

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// cache has the installed Python packages.
const cache = "../../../.cache"

func TestOfficialClients(t *testing.T) {
	t.Parallel()
	run(t, nil, "npm", "ci", "--prefix", "clients", "--ignore-scripts", "--silent")
	python, gateway := testservices.Python(t, cache, "clients/requirements.txt"), testservices.Gateway(t)
	d := testgateway.New(t, "AETHER_HTTP_PUBLIC_CARDS=true", "AETHER_STREAMS_PARTITIONS=2")
	two := d.With(testgateway.Servers(t)...).NewCluster(t)
	testgateway.StartAll(t, two...)
	urls := []string{"http://" + two[0].HTTP, "http://" + two[1].HTTP}
	token := func(args ...string) string {
		return d.Run(t, append([]string{"token", "create", "--workspace", "shop"}, args...)...)
	}
	as := func(implementation, addr string) []string {
		return []string{
			"AETHER_ADDR=" + addr, "AETHER_TOKEN=" + token("--kind", "agent", "--impl", implementation, "--spec", "1"), "PYTHONPATH=../../../sdk/python/src", "PYTHONDONTWRITEBYTECODE=",
		}
	}
	start(t, "ready", as("ours", two[0].GRPC), python, "clients/agent.py")
	port := fmt.Sprint(testservices.FreePort(t))
	start(t, urls[1]+"/a2a/ag/shop/joined/1/\n", as("joined", two[1].GRPC),
		gateway, "join", "--as", "ag::shop::joined::1", "--a2a", "http://127.0.0.1:"+port, "--public-card", "--", python, "clients/server.py", port)

	for i, client := range [][]string{
		{"node", "clients/client.mjs", "JSONRPC"},
		{"node", "clients/client.mjs", "HTTP+JSON"},
		{"node", "clients/client.mjs", "0.3"},
		{python, "clients/client.py", "JSONRPC"},
		{python, "clients/client.py", "HTTP+JSON"},
	} {
		for _, agent := range []string{"ours", "joined"} {
			t.Run(fmt.Sprint(filepath.Base(client[0]), " ", client[2], " ", agent), func(t *testing.T) {
				path := "/a2a/ag/shop/" + agent + "/1/"
				out := run(t, []string{"PYTHONDONTWRITEBYTECODE="}, append(client, urls[0]+path, urls[1]+path, token("--kind", "user", "--user", fmt.Sprint("user", i)), t.TempDir())...)
				want := []string{"stream", "resubscribe", "cancel", "input", "list"}
				if client[2] == "0.3" {
					want = want[:4]
				}
				if !slices.Equal(strings.Fields(out), want) {
					t.Errorf("the client passed %q; want %q", out, want)
				}
			})
		}
	}
}
