//go:build release

package operations

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// oneServer runs a test on a started site of `gateway init`, with each store. database is "" for SQLite.
func oneServer(t *testing.T, test func(t *testing.T, s *site, database string)) {
	t.Parallel()
	for _, store := range []string{"sqlite", "postgres"} {
		t.Run(store, func(t *testing.T) {
			t.Parallel()
			s, database := newSite(t, "serve", "--config", "prod/gateway.yaml"), ""
			s.gateway("init", "prod", "--public-url", "http://127.0.0.1", "--user-agent", "*::*")
			if store == "postgres" {
				database = testservices.Postgres(t).URL()
				s.Env = append(s.Env, "AETHER_POSTGRES_URL="+database)
				s.gateway("migrate", "up")
			}
			s.Env = append(s.Env, "AETHER_JWT_KEY_FILE=prod/signing.hs256")
			s.Env = append(s.Env, "AETHER_TOKEN="+s.gateway("token", "create", "--kind", "operator"))
			check(t, s.Start())
			test(t, s, database)
		})
	}
}

func (s *site) agent(ctx context.Context, name string) *client.Client {
	c, err := client.Connect(ctx, client.Options{Addr: s.GRPC, Token: s.agentToken("w", "a"), Identity: client.Agent("w", "a", name)})
	check(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(ctx) })
	return c
}

func TestBackupOfOneServer(t *testing.T) {
	oneServer(t, func(t *testing.T, s *site, database string) {
		ctx, subject := guarded(t), "one server"
		if database != "" {
			subject += " with PostgreSQL"
		}
		_, err := s.agent(ctx, "uploader").Upload(ctx, client.Upload{Name: "desk.png", Content: strings.NewReader("a photo")})
		check(t, err)
		drill(t, s, func() { s.follow("Back up "+subject, "DATABASE="+database) }, func() {
			check(t, os.RemoveAll(filepath.Join(s.Dir, "prod/data")))
			if database != "" {
				database = testservices.Postgres(t).URL()
				s.Env = append(s.Env, "AETHER_POSTGRES_URL="+database)
			}
			s.follow("Restore "+subject, "DATABASE="+database)
			if out := s.gateway("doctor", "--config", "prod/gateway.yaml"); !strings.Contains(out, "has a sample of the database's files") {
				t.Errorf("doctor does not find the photo:\n%s", out)
			}
		})
	})
}

// Every call that the gateway has accepted gets its answer, and every message with a receipt arrives.
func TestOneServerSurvivesKillsUnderLoad(t *testing.T) {
	oneServer(t, func(t *testing.T, s *site, _ string) {
		var running, traffic sync.WaitGroup
		defer running.Wait()
		ctx, cancel := context.WithCancel(guarded(t))
		defer cancel()
		echo, caller := s.agent(ctx, "echo"), s.agent(ctx, "caller")
		running.Go(func() {
			_ = echo.Serve(ctx, func(_ context.Context, call *client.Call) error { // it ends with ctx
				_, err := call.WriteString(call.Text)
				return err
			}, client.ServeResumable())
		})
		var mu sync.Mutex
		calls, messages := map[string]string{}, map[string]bool{}
		var answered atomic.Int64
		var stopped atomic.Bool
		for sender := range 8 {
			traffic.Go(func() {
				for n := 0; !stopped.Load() && ctx.Err() == nil; n++ {
					text := fmt.Sprint(sender, "-", n)
					_, unsent := caller.Send(ctx, "ag::w::a::offline", []byte(text))
					answer, err := caller.Call(ctx, echo.Address(), text)
					if err != nil {
						t.Errorf("call %s: %v", text, err)
						return
					}
					if got, err := answer.Text(ctx); got != text || err != nil {
						t.Errorf("call %s: got %q, %v", text, got, err)
					}
					mu.Lock()
					calls[answer.ID] = text
					if unsent == nil {
						messages[text] = true
					}
					mu.Unlock()
					answered.Add(1)
				}
			})
		}
		running.Go(traffic.Wait)
		for range testtier.Size(1, 10) {
			goal := answered.Load() + 20 + rand.Int64N(testtier.Size[int64](20, 400))
			testwait.Succeeds(t, func() error {
				if answered.Load() < goal {
					return fmt.Errorf("the calls stand at %d", answered.Load())
				}
				return nil
			})
			check(t, s.Stop(syscall.SIGKILL))
			check(t, s.Start())
		}
		stopped.Store(true)
		traffic.Wait()

		t.Logf("looking for %d answers and %d messages", len(calls), len(messages))
		for id, want := range calls {
			answer, err := caller.Attach(ctx, id)
			check(t, err)
			if got, err := answer.Text(ctx); got != want || err != nil {
				t.Errorf("the stored answer of %s: got %q, %v", want, got, err)
			}
		}
		for offline := s.agent(ctx, "offline"); len(messages) > 0; {
			m, err := offline.Receive(ctx)
			check(t, err)
			m.Ack()
			delete(messages, string(m.Payload))
		}
	})
}
