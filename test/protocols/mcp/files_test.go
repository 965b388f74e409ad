//go:build integration

package mcp

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"flag"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var fileMiB = flag.Int("file-mib", 13, "the size of the file that passes through a joined server")

// The file exceeds 16 MiB in base64, as an argument and as a result.
func TestUploadPassesThroughAJoinedServer(t *testing.T) {
	t.Parallel()
	g, data := startGateway(t), make([]byte, *fileMiB<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	ann, before := g.user("ann", "shop"), g.process.peak()
	var stored struct{ URI, Link string }
	must(t, json.Unmarshal([]byte(g.do(ann, g.request(g.url+"/files/ws/shop/a.png", string(data))).body), &stored))
	download := g.request(stored.Link, "")
	if download.Method = http.MethodGet; !bytes.Equal([]byte(g.do("", download).body), data) {
		t.Error("the link does not return the file")
	}
	echo := func(n int) string {
		return strings.Replace(toolCall("echo"), "{}", `{"files":[`+strings.Repeat(`"`+stored.URI+`",`, n)+`0]}`, 1)
	}
	addr := testservices.FreeAddr(t)
	for name, args := range map[string][]string{
		"stdio": serverKinds["stdio"](t), "http": append([]string{"--mcp", "http://" + addr + "/mcp", "--"}, serverCommand(t, addr)...),
	} {
		url, connector := g.join(name, args...)
		if r := g.do(ann, g.request(url, echo(1))); !strings.Contains(r.body, `[\"`+base64.StdEncoding.EncodeToString(data)+`\",0]`) {
			t.Errorf("%s: got %d %.300s", name, r.status, r.body)
		}
		if r := g.do(g.user("bob", "shop"), g.request(url, echo(1))); r.cause() != "ERR_PERMISSION_DENIED" {
			t.Errorf("%s: another user got %d %.300s", name, r.status, r.body)
		}
		if r := g.do(ann, g.request(url, echo(32))); !strings.Contains(r.body, "files.max_size") {
			t.Errorf("%s: 32 copies got %d %.300s", name, r.status, r.body)
		}
		t.Logf("%s: the connector peaked at %d MiB, and the gateway grew by %d MiB", name, connector.peak()>>20, (g.process.peak()-before)>>20)
	}
}
