//go:build integration

package jobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

func TestJobsOutliveAnOutageOfTheirModel(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		var up atomic.Bool
		var attempt atomic.Int64
		d.connect(client.Options{Identity: id, Handler: log.handler("worker", func(_ context.Context, m *client.Message) error {
			if up.Load() {
				return nil
			}
			attempt.Store(max(attempt.Load(), int64(m.Attempt)))
			return errors.New("the model is down")
		})})
		jobs := jobNames("job", 20)
		d.producer().submit(t, address, jobs...)
		outage := time.After(sized(0, 30*time.Second))
		waits.Await(t, "a sixth attempt", func() bool { return attempt.Load() >= 6 })
		<-outage
		up.Store(true)
		log.await(t, jobs...)
		d.wantNoDeadLetters()
	})
}

func TestDelayedRetryHoldsNoWindowSlot(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		var throttled atomic.Int32
		d.connect(client.Options{Identity: id, MaxUnacked: 1, Handler: log.handler("worker", func(_ context.Context, m *client.Message) error {
			if string(m.Payload) != "throttled" {
				return nil
			}
			throttled.Add(1)
			return client.RetryAfter(errors.New("429"), time.Hour)
		})})
		d.producer().submit(t, address, append([]string{"throttled"}, jobNames("job", 20)...)...)
		log.await(t, jobNames("job", 20)...)
		if n := throttled.Load(); n != 1 {
			t.Errorf("the throttled job ran %d times", n)
		}
	})
}

func TestHandlerDeadLettersARequestAtOnce(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		d.connect(client.Options{Identity: id, Handler: func(_ context.Context, m *client.Message) error {
			if m.Attempt > 1 {
				return client.Drop(errors.New("the gateway has retried it"))
			}
			return fmt.Errorf("invoice 7: %w", client.DeadLetter(errors.New("not JSON")))
		}})
		producer := d.producer()
		_, err := producer.Request(bounded(t), address, []byte("{"), client.WithFirst(time.Hour))
		if client.CodeOf(err) != client.CodeNoReply || !strings.Contains(err.Error(), "invoice 7: not JSON") {
			t.Fatalf("the requester got %v", err)
		}
		waits.Await(t, "the notice", func() bool { return len(noticesOf[client.DeadLettered](producer)) == 1 })
		if n := noticesOf[client.DeadLettered](producer)[0]; n.Attempts != 1 || n.LastError != "invoice 7: not JSON" {
			t.Errorf("the notice: %+v", n)
		}
	})
}

func TestDeadLettersKeepTheErrorAndAreReplayedByFilter(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		var fixed atomic.Bool
		worker := d.connect(client.Options{Identity: id, Handler: log.handler("worker", func(_ context.Context, m *client.Message) error {
			if !fixed.Load() {
				return client.RetryAfter(errors.New("no "+string(m.Payload)+" \xff"+strings.Repeat("é", 20_000)), time.Millisecond)
			}
			for key := range m.Metadata {
				if strings.HasPrefix(key, "aether-dead") {
					t.Errorf("the replayed message has the key %s", key)
				}
			}
			return nil
		})})
		producer := d.producer()
		producer.submit(t, address, "gpu1", "disk", "gpu2")
		waits.Await(t, "three notices", func() bool { return len(noticesOf[client.DeadLettered](producer)) == 3 })
		for _, n := range noticesOf[client.DeadLettered](producer) {
			if n.Topic != address || n.Attempts != 20 || !strings.HasPrefix(n.LastError, "no ") || n.FailedBy != worker.Address() {
				t.Errorf("the notice: %.100v", n)
			}
		}
		for _, dead := range d.deadLetters() {
			text := dead.GetLastError()
			if dead.GetAttempts() != 20 || dead.GetFailedBy() != worker.Address() || len(text) > diagnostic.MaxReason ||
				!strings.HasPrefix(text, "no "+string(dead.GetMessage().GetPayload())) || !strings.HasSuffix(text, diagnostic.Mark) {
				t.Errorf("the dead letter: %d attempts, failed by %s, error %.40q", dead.GetAttempts(), dead.GetFailedBy(), text)
			}
		}
		if list := d.cli("dead-letters", "list", address, "--error", "no disk"); strings.Count(list, worker.Address()) == 0 || strings.Contains(list, "gpu") {
			t.Errorf("the list:\n%s", list)
		}

		fixed.Store(true)
		replay := func(want int, filters ...string) {
			t.Helper()
			var sent []any
			out := d.cli(append([]string{"dead-letters", "replay", "--all", "--prefix", address, "--output", "json"}, filters...)...)
			if err := json.Unmarshal([]byte(out), &sent); err != nil || len(sent) != want {
				t.Fatalf("replay %v printed %s (%v), want %d messages", filters, out, err, want)
			}
		}
		replay(0, "--source", "us::")
		replay(0, "--since", "1ms")
		replay(2, "--error", "no gpu", "--source", producer.Address(), "--since", "1h")
		log.await(t, "gpu1", "gpu2")
		replay(1)
		log.await(t, "disk")
		log.wantFirstAttempts(t)
		d.wantNoDeadLetters()
	})
}
