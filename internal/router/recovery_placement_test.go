package router

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// logged collects log output.
type logged struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logged) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *logged) has(text string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Contains(l.text.String(), text)
}

// startWithAnotherPlacement starts a gateway with another placement on the same log.
func (w *world) startWithAnotherPlacement() *Router {
	driver := w.log.Driver()
	r := New(Options{
		Driver: driver, Store: storetest.NewMemory(time.Now),
		Placement: streams.Placement{Partitions: 1, Rules: []streams.Rule{{Equals: "ag::w::i::own"}}},
	})
	w.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
		defer cancel()
		_ = r.Close(ctx)
		_ = driver.Close()
	})
	return r
}

// Running gateways log the mismatch and continue. The newcomer's barrier records do not keep others
// from starting (delivery rules M1, C9).
func TestGatewayWithAnotherPlacementDoesNotServe(t *testing.T) {
	t.Parallel()
	var log logged
	w := setup(t, func(o *Options) { o.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	r := w.startWithAnotherPlacement()
	select {
	case <-r.Misplaced():
	case <-r.Ready():
		t.Fatal("the gateway became ready")
	case <-time.After(hangGuard):
		t.Fatal("the gateway did not notice the other placement")
	}
	if e := r.PlacementError(); e.Log != w.r.readiness.fingerprint || e.Own == e.Log || e.Error() == "" {
		t.Fatalf("got %v", e)
	}
	testwait.Eventually(w.t, "the router logs the other placement", func() bool { return log.has("another placement wrote") })
	a := w.agent("a", client(0))
	a.sendAs("ag::w::i::b", "x", "id")
	a.receipts(1)
	w.second().agent("b", client(0)).wants("x")
}

// After a long downtime, only the log's first barrier record shows the placement (delivery rule
// M1).
func TestFirstBarrierDecidesThePlacement(t *testing.T) {
	t.Parallel()
	w := setup(t)
	driver := w.log.Driver()
	defer func() { _ = driver.Close() }()
	r := &Router{opts: Options{Driver: driver}}
	got, err := r.firstFingerprint(t.Context())
	if err != nil || got != w.r.readiness.fingerprint {
		t.Fatalf("got %q, %v", got, err)
	}
	w.log.Refuse(true)
	defer w.log.Refuse(false)
	if _, err := r.firstFingerprint(t.Context()); !errors.Is(err, streamstest.ErrRefused) {
		t.Fatalf("got %v", err)
	}
}

func TestMarkerCarriesPlacement(t *testing.T) {
	t.Parallel()
	e := envelope.Envelope{Kind: envelope.Marker, Metadata: map[string]string{"other": "x", placementKey: "p"}}
	var v envelope.View
	if err := v.Parse(e.Append(nil)); err != nil {
		t.Fatal(err)
	}
	if got, ok := v.Meta(placementKey); !ok || string(got) != "p" {
		t.Fatalf("got %q", got)
	}
	if _, ok := v.Meta("none"); ok {
		t.Fatal("something is found")
	}
}
