//go:build unix

package a2a

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// cache has the installed Python packages.
const cache = "../../../.cache"

func TestOfficialClients(t *testing.T) {
	testtier.Infra(t)
	t.Parallel()
	run(t, nil, "npm", "ci", "--prefix", "clients", "--ignore-scripts", "--silent")
	python, gateway := testservices.Python(t, cache, "clients/requirements.txt"), testservices.Gateway(t)
	keyFile := testkey.File(t, testkey.New())
	env := []string{
		"AETHER_JWT_KEY_FILE=" + keyFile, "AETHER_OPS_ADDR=off", "AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_HTTP_PUBLIC_CARDS=true", "AETHER_STREAMS_PARTITIONS=2",
		"AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(), "AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL(), "AETHER_REDIS_URL=" + testservices.Redis(t).URL(),
	}
	run(t, env, gateway, "migrate", "up")
	var grpc, urls []string
	for i, name := range []string{"a", "b"} {
		http := freeAddr(t)
		grpc, urls = append(grpc, freeAddr(t)), append(urls, "http://"+http)
		start(t, `"msg":"ready"`, append(env, "AETHER_INSTANCE_ID="+name, "AETHER_LOG_FORMAT=json"), gateway, "serve", "--grpc-addr", grpc[i], "--http-addr", http)
	}
	token := func(args ...string) string {
		return run(t, env[:1], slices.Concat([]string{gateway, "token", "create", "--workspace", "shop"}, args)...)
	}
	as := func(implementation, addr string) []string {
		return []string{
			"AETHER_ADDR=" + addr, "AETHER_TOKEN=" + token("--kind", "agent", "--impl", implementation, "--spec", "1"), "PYTHONPATH=../../../sdk/python/src", "PYTHONDONTWRITEBYTECODE=",
		}
	}
	start(t, "ready", as("ours", grpc[0]), python, "clients/agent.py")
	port := fmt.Sprint(testservices.FreePort(t))
	start(t, urls[1]+"/a2a/ag/shop/joined/1/\n", as("joined", grpc[1]),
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
