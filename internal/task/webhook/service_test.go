package webhook

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// renamedOutbox has the backlogs of two endpoints, and three deliveries that are old enough to expire.
type renamedOutbox struct{ oneDelivery }

func (*renamedOutbox) ExpireWebhooks(context.Context, time.Time) (int64, error) { return 3, nil }

func (*renamedOutbox) CountWebhooks(context.Context) ([]store.WebhookCount, error) {
	return []store.WebhookCount{{Endpoint: "current", Deliveries: 1}, {Endpoint: "former", Deliveries: 2}}, nil
}

func TestTheBacklogOfAFormerEndpointAndItsExpiryAreLogged(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	s := New(Options{Store: &renamedOutbox{}, Logger: slog.New(slog.NewTextHandler(&log, nil)), Endpoints: []Endpoint{{Name: "current"}}})
	defer s.Close()
	if err := errors.Join(s.expire(t.Context()), s.warnOfUnconfigured(t.Context())); err != nil {
		t.Fatal(err)
	}
	if out := log.String(); !strings.Contains(out, "endpoint=former count=2") || !strings.Contains(out, "count=3") || strings.Contains(out, "current") {
		t.Errorf("the log has:\n%s", out)
	}
}
