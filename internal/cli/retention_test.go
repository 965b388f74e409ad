//go:build integration

package cli

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestStartsRememberTheRetention(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, start := range []struct{ setting, logs string }{
		{"forever", ""},
		{"", "conversations.retention is not set, so the gateway keeps the earlier value forever"},
		{"auto", "conversations.retention falls from forever to auto"},
		{"", ""},
		{"400d", "conversations.retention falls from auto to 400d"}, // for the conversations of users
	} {
		environ := []string{"AETHER_CONVERSATIONS_RETENTION=" + start.setting}
		g := launch(t, environ, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
		g.stop(t)
		logged := g.stderr.String()
		if !strings.Contains(logged, start.logs) || start.logs == "" && strings.Contains(logged, ".retention") {
			t.Errorf("%+v:\n%s", start, logged)
		}
	}
}

func TestDoctorNamesARememberedRetention(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	unset := []string{
		"AETHER_GRPC_ADDR=127.0.0.1:0", "AETHER_HTTP_ADDR=127.0.0.1:0", "AETHER_OPS_ADDR=off", "AETHER_STREAMS_PARTITIONS=1", "AETHER_POSTGRES_URL=" + url,
		"AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	set := append([]string{"AETHER_CONVERSATIONS_RETENTION=forever"}, unset...)
	succeed(t, unset, "migrate", "up")
	launch(t, set, "serve").stop(t)
	if out := succeed(t, unset, "doctor"); !strings.Contains(out, "keeps the earlier value forever") {
		t.Errorf("doctor without the setting:\n%s", out)
	}
}

// Users' conversations do not expire, so an operator must see that they take storage.
func TestWorkspaceUsageNamesConversations(t *testing.T) {
	t.Parallel()
	s := initSite(t)
	g := s.serve()
	s.operate(g, "workspace", "create", "w")
	if usage := s.operate(g, "workspace", "usage", "w"); !strings.Contains(usage, "CONVERSATIONS") {
		t.Errorf("workspace usage prints:\n%s", usage)
	}
}
