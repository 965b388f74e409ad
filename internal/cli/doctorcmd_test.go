package cli

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// test/infra checks each finding on its real setup.
func TestDoctorReportsEverySubjectAtOnce(t *testing.T) {
	t.Parallel()
	environ := []string{
		"AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL(), "AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(),
		"AETHER_REDIS_URL=" + testservices.Redis(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	closed := fmt.Sprint("127.0.0.1:", testservices.FreePort(t))
	code, out, _ := command(append(environ, "AETHER_LOG_LEVEL=loud", "AETHER_REDIS_URL=redis://:pw-hidden@"+closed), "", "doctor", "--http-url", "http://"+closed)
	for _, want := range []string{"problem  config: log.level", "fix: run `gateway migrate up`", "ok       rabbitmq: logged in; 0 of 5", "problem  redis: ", "problem  http proxy: "} {
		if code != 1 || !strings.Contains(out, want) || strings.Contains(out, "hidden") {
			t.Errorf("exit %d, want 1 and %q:\n%s", code, want, out)
		}
	}

	succeed(t, environ, "migrate", "up")
	var result struct {
		OK       bool
		Findings []finding
	}
	out = succeed(t, environ, "doctor", "--output", "json")
	if err := json.Unmarshal([]byte(out), &result); err != nil || !result.OK || len(result.Findings) < 4 {
		t.Errorf("a sound deployment: %v\n%s", err, out)
	}
	if !strings.Contains(out, "0 of 5 streams exist") {
		t.Errorf("doctor has declared streams:\n%s", out)
	}
}
