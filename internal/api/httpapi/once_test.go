package httpapi

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestRequestWithoutAKeyMakesOneCallDuringAnOutage(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		during := func(outage time.Duration) (string, error) {
			began, keys := time.Now(), map[string]bool{}
			id, err := StartOnce(t.Context(), func(_ context.Context, r Request) (string, error) {
				keys[r.Key] = true
				if time.Since(began) < outage {
					return "", wireerr.New(wireerr.Unavailable, "tasks are temporarily unavailable")
				}
				return "call", nil
			}, Request{})
			if len(keys) != 1 || keys[""] || time.Since(began) > 15*time.Second {
				t.Errorf("tried for %s with the keys %v", time.Since(began), keys)
			}
			return id, err
		}
		if id, err := during(10 * time.Second); id != "call" || err != nil {
			t.Errorf("a short outage: %q, %v", id, err)
		}
		if _, err := during(time.Hour); err == nil || !strings.Contains(err.Error(), "can run it twice") {
			t.Errorf("a long outage: %v", err)
		}
	})
}
