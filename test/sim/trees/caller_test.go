//go:build integration

package trees

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestCallerCannotCompleteAHalfRunCall(t *testing.T) {
	inScene(t, func(s *scene) {
		work := func(ctx context.Context, call *client.Call) error {
			world.Sleep(ctx, 5*time.Second)
			return say(call, "done", ctx.Err())
		}
		s.serve("resumable", work)
		s.serveWith("plain", work)
		s.serveWith("stateful", func(ctx context.Context, call *client.Call) error {
			if err := call.State().Put(ctx, "paid", []byte("true")); err != nil {
				return err
			}
			return work(ctx, call)
		})
		for name, want := range map[string]client.Code{"resumable": client.CodePermissionDenied, "stateful": client.CodePermissionDenied, "plain": ""} {
			answer := s.call(name, client.InConversation(name))
			time.Sleep(time.Second)
			_, err := s.ann.CompleteTask(s.ctx, answer.ID)
			s.wantCode(err, want)
			if want != "" {
				s.wantText(answer, "done")
			}
		}
	})
}

func TestReaderLearnsThatItsTargetIsUnknown(t *testing.T) {
	inScene(t, func(s *scene) {
		var log strings.Builder
		logger := slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
		s.ann = s.Host("tab").MustConnect(client.Options{Identity: client.User("ann", "2"), Logger: logger}, s.Gateways[0])
		first := s.call("lba")
		for _, answer := range []*client.Answer{first, s.attach(first.ID)} {
			ctx, cancel := context.WithTimeout(s.ctx, 5*time.Second)
			_, err := answer.Text(ctx)
			cancel()
			if !strings.HasPrefix(answer.QueueReason(), pool("lba")+" is unknown") {
				t.Errorf("the reason is %q: %v", answer.QueueReason(), err)
			}
		}
		s.serve("lba", func(context.Context, *client.Call) error { return nil })
		s.wantText(first, "")
		if strings.Count(log.String(), "is unknown") != 1 || first.QueueReason() != "" {
			t.Errorf("the reason is %q after the end, and the log is:\n%s", first.QueueReason(), &log)
		}
	})
}
