//go:build integration

package cli

import (
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	reflectionpb "google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/status"
)

// The debug log contains no payloads or credentials, whether a message is stored, rejected or
// dead-lettered, and whether a credential is valid or not.
func TestLogHoldsNoSecrets(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launch(t, []string{"AETHER_LOG_LEVEL=debug"}, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	at := func(args ...string) []string { return append(args, "--data-dir", dir) }
	const payload = "p4yl0ad-canary"
	token := strings.TrimSpace(succeed(t, nil, at("token", "create", "--kind", "user", "--user", "u", "--workspace", "w")...))
	key := strings.TrimSpace(succeed(t, nil, at("key", "create", "--name", "k", "--kind", "agent", "--workspace", "w", "--impl", "i", "--spec", "s")...))
	as := func(credential string, want int, args ...string) {
		t.Helper()
		if code, stdout, stderr := command([]string{"AETHER_TOKEN=" + credential, "AETHER_ADDR=" + g.grpc}, "", args...); code != want {
			t.Errorf("%v: exit %d, want %d\n%s%s", args, code, want, stdout, stderr)
		}
	}
	as(token, 0, "send", "--as", "us::u::1", "--to", "ag::w::i::s", "--text", payload)
	as(token, 1, "send", "--as", "us::u::1", "--to", "event::w", "--text", payload)
	as(token, 1, "send", "--as", "us::other::1", "--to", "ag::w::i::s", "--text", payload)
	as(token[:len(token)-8]+"AAAAAAAA", 1, "send", "--as", "us::u::1", "--to", "ag::w::i::s", "--text", payload)
	as(key, 0, "connect", "--as", "ag::w::i::s", "--count", "1")
	as(key[:len(key)-4]+"aaaa", 1, "connect", "--as", "ag::w::i::s", "--count", "1")
	succeed(t, nil, at("key", "revoke", "k")...)
	as(key, 1, "connect", "--as", "ag::w::i::s", "--count", "1")
	g.stop(t)
	log := g.stderr.String()
	if !strings.Contains(log, "us::u::1") {
		t.Error("the expected events are not logged, so the test proves nothing")
	}
	signature := token[strings.LastIndexByte(token, '.')+1:]
	secret := key[strings.LastIndexByte(key, '_')+1:]
	for what, text := range map[string]string{
		"a payload": payload, "a token": token[:len(token)-8], "a token's signature": signature[:20], "a key": secret[:20],
	} {
		if i := strings.Index(log, text); i >= 0 {
			t.Errorf("%s is in the log: …%s", what, log[max(0, i-200):min(len(log), i+80)])
		}
	}
}

// The health service responds for the gateway and its main service. Reflection lists the services
// under dev, and nothing if it is off.
func TestHealthAndReflection(t *testing.T) {
	t.Parallel()
	for _, on := range []bool{true, false} {
		var environ []string
		if !on {
			environ = []string{"AETHER_GRPC_REFLECTION=false"}
		}
		g := launch(t, environ, "dev", "--data-dir", t.TempDir(), "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
		conn, err := grpc.NewClient(g.grpc, grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		const service = "aether.v1.AetherGateway"
		for _, name := range []string{"", service} {
			h, err := healthpb.NewHealthClient(conn).Check(t.Context(), &healthpb.HealthCheckRequest{Service: name})
			if err != nil || h.GetStatus() != healthpb.HealthCheckResponse_SERVING {
				t.Errorf("the health of %q: %v, %v", name, h, err)
			}
		}
		stream, err := reflectionpb.NewServerReflectionClient(conn).ServerReflectionInfo(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		ask := &reflectionpb.ServerReflectionRequest{MessageRequest: &reflectionpb.ServerReflectionRequest_ListServices{}}
		_ = stream.Send(ask) // Recv reports a failure
		list, err := stream.Recv()
		if !on {
			if status.Code(err) != codes.Unimplemented {
				t.Errorf("reflection that is off: %v, %v", list, err)
			}
			continue
		}
		if err != nil || !strings.Contains(list.String(), service) {
			t.Errorf("reflection: %v, %v", list, err)
		}
	}
}
