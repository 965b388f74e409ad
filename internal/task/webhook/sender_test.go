package webhook

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// oneDelivery is an outbox with at most one delivery.
type oneDelivery struct {
	Store
	store.WebhookDelivery
}

func (*oneDelivery) SetAnnouncer(store.Announcer) {}

func (o *oneDelivery) WebhookBacklog(context.Context, string) (oldestMS, dueMS int64, err error) {
	return o.DueMS, o.DueMS, nil
}

func (o *oneDelivery) ClaimWebhooks(context.Context, string, time.Time, time.Duration, int) ([]store.WebhookDelivery, error) {
	o.Tries++
	return []store.WebhookDelivery{o.WebhookDelivery}, nil
}

func (o *oneDelivery) SettleWebhooks(_ context.Context, settled []store.WebhookDelivery) error {
	o.DueMS = settled[0].DueMS
	return nil
}

func TestARedirectFailsAndADeliveryIsDroppedAfterThreeDays(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/moved" {
			http.Redirect(w, r, "/moved", http.StatusTemporaryRedirect)
		}
	}))
	defer receiver.Close()
	start := time.UnixMilli(1)
	now, outbox := start, &oneDelivery{WebhookDelivery: store.WebhookDelivery{ID: "a", DueMS: 1, Body: bodyOf(&store.Task{ID: "c1"}, CallEnded)}}
	var log strings.Builder
	s := New(Options{
		Store: outbox, Now: func() time.Time { return now }, Logger: slog.New(slog.NewTextHandler(&log, nil)),
		Endpoints: []Endpoint{{URL: receiver.URL, Secret: "AAAA", Workspaces: []string{"*"}}},
	})
	defer s.Close()
	for outbox.DueMS != 0 {
		now = time.UnixMilli(outbox.DueMS)
		if err := s.senders[0].sendDue(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if took := now.Sub(start).Round(time.Hour); took != 72*time.Hour || s.Failed.Load() != 14 || s.Dropped.Load() != 1 {
		t.Errorf("%d tries failed in %s, and %d deliveries were dropped", s.Failed.Load(), took, s.Dropped.Load())
	}
	for line := range strings.Lines(log.String()) {
		if !strings.Contains(line, "call=c1") {
			t.Errorf("a warning does not name the call: %s", line)
		}
	}
}

func TestRetryAfterDelaysTheNextTryUpToADay(t *testing.T) {
	t.Parallel()
	now := time.Unix(1000, 0).UTC()
	inAnHour := now.Add(time.Hour).Format(http.TimeFormat)
	for header, want := range map[string]time.Duration{
		"120": 2 * time.Minute, inAnHour: time.Hour, "9999999": 24 * time.Hour, "1": backoff[0], "-9": backoff[0], "soon": backoff[0],
	} {
		receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", header)
			w.WriteHeader(http.StatusTooManyRequests)
		}))
		t.Cleanup(receiver.Close)
		outbox := &oneDelivery{WebhookDelivery: store.WebhookDelivery{ID: "a", DueMS: 1}}
		s := New(Options{Store: outbox, Now: func() time.Time { return now }, Endpoints: []Endpoint{{URL: receiver.URL, Secret: "AAAA", Workspaces: []string{"*"}}}})
		err := s.senders[0].sendDue(t.Context())
		s.Close()
		if got := time.UnixMilli(outbox.DueMS).Sub(now); got != want || err != nil {
			t.Errorf("%q: the next try is in %s, want %s: %v", header, got, want, err)
		}
	}
}

func TestTheBacklogOfAFormerWorkspaceWaitsForARollback(t *testing.T) {
	t.Parallel()
	received := make(chan string, 2)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { received <- r.URL.Path }))
	defer receiver.Close()
	outbox := &oneDelivery{WebhookDelivery: store.WebhookDelivery{ID: "a", DueMS: 1, Body: bodyOf(&store.Task{Workspace: "first"}, CallEnded)}}
	for _, workspace := range []string{"second", "first"} {
		now, endpoint := time.UnixMilli(outbox.DueMS), Endpoint{URL: receiver.URL + "/" + workspace, Secret: "AAAA", Workspaces: []string{workspace}}
		s := New(Options{Store: outbox, Now: func() time.Time { return now }, Endpoints: []Endpoint{endpoint}})
		err := s.senders[0].sendDue(t.Context())
		s.Close()
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(received) != 1 || <-received != "/first" {
		t.Error("the delivery has not gone to its own workspace's endpoint alone")
	}
}

func TestASpaceInTheQueryIsEscaped(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if want := "/a%20b?team=night%20shift&sig=a%2Fb+c;d"; r.RequestURI != want {
			t.Errorf("got %s, want %s", r.RequestURI, want)
		}
	}))
	defer receiver.Close()
	e := Endpoint{URL: receiver.URL + "/a b?team=night shift&sig=a%2Fb+c;d", Secret: "AAAA"}
	r, err := e.request(t.Context(), &store.WebhookDelivery{ID: "a"}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	response, err := receiver.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		t.Errorf("got %s", response.Status)
	}
}
