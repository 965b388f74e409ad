//go:build integration

package callbacks_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// shop is two gateways, a user, and an agent that copies the bodies of a callback up to the body ".", and then its messages.
type shop struct {
	*world.World
	t     *testing.T
	agent *world.Host
	ann   *client.Client
	// frontend is that of the gateway that has started last.
	frontend atomic.Pointer[httpapi.Frontend]
	// failChecks makes the store refuse the check for new bodies, as if each gateway died before it.
	failChecks atomic.Bool
	urls       sync.Map // by call
}

type faultyStore struct {
	store.Store
	failChecks *atomic.Bool
}

func (f faultyStore) CountCallInputs(ctx context.Context, id string) (map[string]int64, error) {
	if f.failChecks.Load() {
		return nil, errors.New("refused")
	}
	return f.Store.CountCallInputs(ctx, id)
}

func inShop(t *testing.T, run func(*shop)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &shop{t: t}
		s.World = world.New(t, world.Options{Gateways: 2, Tune: func(o *gateway.Options) {
			o.Frontend, o.Store = httpapi.New(httpapi.Options{PublicURL: "http://localhost"}), faultyStore{o.Store, &s.failChecks}
			s.frontend.Store(o.Frontend)
		}})
		s.startAgent()
		s.ann = s.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "tab")})
		run(s)
	})
}

func (s *shop) startAgent() {
	s.agent = s.Host("agent")
	agent := s.agent.MustConnect(client.Options{Identity: client.Task("w", "shop")})
	go agent.Serve(s.agent.Context(), s.copyInput, client.ServeResumable(), client.ServeMessages())
}

// copyInput takes the time limit of each wait as its request, and writes "-" whenever that passes.
func (s *shop) copyInput(ctx context.Context, call *client.Call) error {
	limit, _ := time.ParseDuration(call.Text)
	payment, err := call.Callback(ctx, "payment")
	if err != nil {
		return err
	}
	s.urls.LoadOrStore(call.ID, payment.URL)
	var said string
	for body := (client.CallbackBody{}); body.Text != "."; {
		body, err = payment.WaitTimeout(ctx, limit)
		if errors.Is(err, context.DeadlineExceeded) {
			body.Text = "-"
		} else if err != nil {
			return err
		}
		fmt.Fprint(call, body.Text)
		messages, err := call.Messages(ctx)
		if err != nil {
			return err
		}
		for _, m := range messages {
			said += m.Text
		}
	}
	_, err = call.WriteString(said)
	return err
}

// order is a call that waits for its callback.
type order struct {
	*client.Answer
	s   *shop
	url string
}

func (s *shop) order(limit time.Duration) order {
	answer, err := s.ann.Call(s.t.Context(), "tb::w::shop", limit.String())
	httpapitest.Check(s.t, err)
	time.Sleep(time.Second)
	url, _ := s.urls.Load(answer.ID)
	return order{answer, s, fmt.Sprint(url)}
}

func (o order) post(body string) (status int) {
	response := httptest.NewRecorder()
	rest.New(o.s.frontend.Load()).ServeHTTP(response, httptest.NewRequest(http.MethodPost, o.url, strings.NewReader(body)))
	return response.Code
}

func (o order) wantStatus(body string, want int) {
	o.s.t.Helper()
	if got := o.post(body); got != want {
		o.s.t.Fatalf("posting %.9q: got %d, want %d", body, got, want)
	}
}

func (o order) text() string {
	o.s.t.Helper()
	ctx, cancel := context.WithTimeout(o.s.t.Context(), 3*time.Minute)
	defer cancel()
	text, err := o.Text(ctx)
	httpapitest.Check(o.s.t, err)
	return text
}

func (o order) wantText(want string) {
	o.s.t.Helper()
	if got := o.text(); got != want {
		o.s.t.Errorf("got %q, want %q", got, want)
	}
}

// feed sends each digit as a message and as a body. Like a provider, it posts until the status is below 500.
func (o order) feed(random *rand.Rand) {
	for _, input := range strings.Split("012345.", "") {
		// Short pauses meet the call while it releases its worker.
		time.Sleep(time.Duration(1+random.IntN(40)) * []time.Duration{time.Millisecond, 200 * time.Millisecond}[random.IntN(2)])
		if err := o.Send(o.s.t.Context(), input); err != nil {
			o.s.t.Error(err)
		}
		for o.post(input) >= http.StatusInternalServerError {
			time.Sleep(time.Second)
		}
	}
}

func (s *shop) injectFault(random *rand.Rand) {
	g := s.Gateways[random.IntN(len(s.Gateways))]
	time.Sleep(time.Duration(1+random.IntN(2000)) * time.Millisecond)
	switch random.IntN(3) {
	case 0:
		g.Kill()
		g.Start()
		g.AwaitReady(time.Minute)
	case 1:
		g.FailStore([]world.StoreFault{world.StoreRefuses, world.StoreLosesReplies, world.StoreHangs}[random.IntN(3)])
		time.Sleep(2 * time.Second)
		g.FailStore(world.StoreHealthy)
	default:
		s.agent.Crash()
		s.startAgent()
	}
}

func TestNoCallbackOrMessageIsLostOrRepeatedDespiteFaults(t *testing.T) {
	for seed := range testtier.Size[uint64](2, 40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inShop(t, func(s *shop) {
				// No timer makes up for a lost wake-up of the first two. The timers of the third race with its bodies.
				orders := []order{s.order(24 * time.Hour), s.order(24 * time.Hour), s.order(2 * time.Second)}
				var feeding sync.WaitGroup
				for i, o := range orders {
					feeding.Go(func() { o.feed(rand.New(rand.NewPCG(seed, uint64(i+1)))) })
				}
				random := rand.New(rand.NewPCG(seed, 0))
				for range 6 {
					s.injectFault(random)
				}
				feeding.Wait()
				for _, o := range orders {
					if got := o.text(); strings.ReplaceAll(got, "-", "") != "012345.012345." {
						s.t.Errorf("the handler got %q", got)
					}
				}
			})
		})
	}
}

func TestAStoredBodyWakesItsCallWithoutARetry(t *testing.T) {
	inShop(t, func(s *shop) {
		o := s.order(24 * time.Hour)
		s.failChecks.Store(true)
		o.wantStatus(".", http.StatusServiceUnavailable)
		s.failChecks.Store(false)
		o.wantText(".")
	})
}

func TestTheTimeOfThePostDecidesAndNotThatOfTheWorker(t *testing.T) {
	inShop(t, func(s *shop) {
		inTime, late := s.order(5*time.Second), s.order(5*time.Second)
		s.agent.Crash()
		inTime.wantStatus(".", http.StatusOK)
		time.Sleep(6 * time.Second)
		late.wantStatus(".", http.StatusOK)
		var log strings.Builder
		agent := s.Host("next agent").MustConnect(client.Options{Identity: client.Task("w", "shop"), Logger: slog.New(slog.NewTextHandler(&log, nil))})
		go agent.Serve(s.t.Context(), s.copyInput, client.ServeResumable(), client.ServeMessages())
		inTime.wantText(".")
		late.wantText("-.")
		httpapitest.Check(s.t, agent.Close(s.t.Context()))
		synctest.Wait()
		if got := log.String(); strings.Count(got, "although a body has come") != 1 || !strings.Contains(got, late.ID) {
			s.t.Errorf("the log must warn of only the late body: %s", got)
		}
	})
}

func TestInputIsBoundedExportedAndErased(t *testing.T) {
	inShop(t, func(s *shop) {
		ctx, operator, o := s.t.Context(), s.Operator(s.Gateways[0]), s.order(time.Hour)
		s.agent.Crash()
		o.wantStatus(strings.Repeat("x", 1<<20+1), http.StatusRequestEntityTooLarge)
		for n := range store.MaxInputs {
			o.wantStatus(fmt.Sprint("body ", n), http.StatusOK)
		}
		o.wantStatus("one more", http.StatusConflict)
		o.wantStatus("body 0", http.StatusOK)
		o.wantStatus(strings.Repeat("x", 1<<20+1), http.StatusRequestEntityTooLarge)
		time.Sleep(time.Minute)
		audited, err := operator.ListAudit(ctx, &adminv1.ListAuditRequest{})
		for _, cause := range []string{"a callback takes at most", "exceeds the limit"} {
			if err != nil || !strings.Contains(audited.String(), cause) {
				s.t.Errorf("the audit log lacks the refusal %q: %v, %v", cause, audited, err)
			}
		}
		httpapitest.Check(s.t, o.Send(ctx, "gift wrap"))

		var exported strings.Builder
		stream, err := operator.ExportUser(ctx, &adminv1.ExportUserRequest{User: "ann", Internal: true})
		for err == nil {
			var piece *adminv1.ExportUserResponse
			piece, err = stream.Recv()
			exported.Write(piece.GetData())
		}
		for text, want := range map[string]bool{"body 999": true, `"gift wrap","unread":true`: true, o.url: false} {
			if strings.Contains(exported.String(), text) != want {
				s.t.Errorf("the export has %q: want %t", text, want)
			}
		}
		_, err = operator.EraseUser(ctx, &adminv1.EraseUserRequest{User: "ann"})
		httpapitest.Check(s.t, err)
		o.wantStatus("late", http.StatusGone)
		if left, err := s.Database.Store().CountCallInputs(ctx, o.ID); len(left) > 0 || err != nil {
			s.t.Errorf("the erasure has left %v: %v", left, err)
		}
	})
}

func TestOperatorSeesThatACallWaitsForACallback(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order(time.Hour)
		listed, err := s.Operator(s.Gateways[0]).ListCalls(s.t.Context(), &adminv1.ListCallsRequest{})
		httpapitest.Check(s.t, err)
		if got := listed.GetCalls()[0].GetAwaitedInput(); got != "callback" {
			s.t.Errorf("the call waits for %q", got)
		}
	})
}

func TestARetryFindsItsMessageAfterADeployWithoutMessages(t *testing.T) {
	inShop(t, func(s *shop) {
		o := s.order(time.Hour)
		send := func(key string, want int) {
			s.t.Helper()
			r := httptest.NewRequest(http.MethodPost, "http://localhost/v1/ws/w/calls/"+o.ID+"/messages", strings.NewReader(`{"text":"gift wrap"}`))
			r.Header.Set("Authorization", "Bearer "+s.Token(auth.Claims{Kind: auth.KindUser, User: "ann", Workspaces: []string{"w"}}))
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Idempotency-Key", key)
			response := httptest.NewRecorder()
			rest.New(s.frontend.Load()).ServeHTTP(response, r)
			if response.Code != want {
				s.t.Errorf("key %s: got %d %s, want %d", key, response.Code, response.Body, want)
			}
		}
		send("first", http.StatusNoContent)
		s.agent.Crash()
		next := s.Host("next")
		go next.MustConnect(client.Options{Identity: client.Task("w", "shop")}).Serve(next.Context(), s.copyInput, client.ServeResumable())
		time.Sleep(time.Minute)
		send("first", http.StatusNoContent)
		send("second", http.StatusBadRequest)
		next.Crash()
		s.startAgent()
		o.wantStatus(".", http.StatusOK)
		o.wantText(".gift wrap")
	})
}
