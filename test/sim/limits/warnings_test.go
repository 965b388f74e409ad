//go:build integration

package limits

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// limitWarnings takes the log's lines about near limits.
type limitWarnings chan string

func (w limitWarnings) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "near a limit") {
		w <- string(line)
	}
	return len(line), nil
}

func TestLogWarnsFromEightyPercentOfALimit(t *testing.T) {
	t.Parallel()
	for key, limit := range map[string]string{"tasks.max_open": "10", "limits.stored_bytes_per_workspace": "5MB"} {
		t.Run(key, func(t *testing.T) {
			logged := make(limitWarnings, 100)
			o := world.Options{Settings: map[string]string{key: limit}, Logger: slog.New(slog.NewTextHandler(logged, nil))}
			inWorldWith(t, o, func(t *testing.T, w *world.World) {
				user := w.Host("user").MustConnect(client.Options{Identity: client.User("alice", "1")})
				for _, step := range []struct {
					calls   int
					percent string // of the one new warning
				}{{7, ""}, {1, "80"}, {0, ""}, {1, "90"}} {
					for range step.calls {
						_, err := user.Call(t.Context(), agent("offline").String(), strings.Repeat("x", 500_000))
						check(t, err)
					}
					time.Sleep(35 * time.Second)
					if step.percent != "" {
						if len(logged) == 0 {
							t.Fatalf("no warning at %s%%", step.percent)
						}
						line := <-logged
						namesChats := strings.Contains(line, "conversations.retention")
						if !strings.Contains(line, "workspace="+world.Workspace+" setting="+key+" percent="+step.percent) || namesChats == (key == "tasks.max_open") {
							t.Errorf("the warning at %s%% is %s", step.percent, line)
						}
					}
					if len(logged) > 0 {
						t.Errorf("unexpected: %s", <-logged)
					}
				}
			})
		})
	}
}
