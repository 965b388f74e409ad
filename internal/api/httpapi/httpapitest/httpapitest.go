// Package httpapitest starts a gateway with an agent, and calls it with JSON and server-sent events.
package httpapitest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Agent is the address of the agent.
const Agent = "ag::shop::billing::1"

// Shop is a gateway with the workspace shop.
type Shop struct {
	*gatewaytest.Gateway
	Frontend *httpapi.Frontend
	URL      string
	// Ctx ends with the test, or when it hangs.
	Ctx context.Context
	// Proceed lets one handler continue that waits.
	Proceed chan struct{}
	// Callbacks gets the path of the callback of each call that says "pay".
	Callbacks chan string
	t         *testing.T
	options   *gateway.Options
}

// Start starts a gateway that stops with the test.
func Start(t *testing.T, routes func(*httpapi.Frontend) http.Handler, options ...gatewaytest.Option) *Shop {
	t.Helper()
	s := &Shop{t: t, Proceed: make(chan struct{}, 4), Callbacks: make(chan string, 4)}
	patient := httpapi.Options{ReadTimeout: testtier.HangGuard, EndTimeout: testtier.HangGuard}
	frontend, base := gatewaytest.WithFrontend(t, patient, func(f *httpapi.Frontend) http.Handler {
		s.Frontend = f
		mux := http.NewServeMux()
		mux.Handle("/", routes(f))
		mux.HandleFunc(httpapi.UploadPath, f.ServeUpload)
		return mux
	})
	keepOptions := func(o *gateway.Options) { s.options = o }
	s.Gateway, s.URL = gatewaytest.Start(t, append(options, frontend, keepOptions)...), base
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	t.Cleanup(cancel)
	s.Ctx = ctx
	return s
}

// Check ends a test at an error.
func Check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Connect connects an SDK client, which is closed with the test.
func (s *Shop) Connect(identity client.Identity, token string) *client.Client {
	s.t.Helper()
	c, err := client.Connect(s.Ctx, client.Options{Addr: s.Addr, Identity: identity, Token: token})
	Check(s.t, err)
	s.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = c.Close(ctx) // a handler may still wait
	})
	return c
}

// Serve connects the agent, which has no card. It is resumable, and takes messages.
func (s *Shop) Serve() *Shop {
	s.t.Helper()
	var serving sync.WaitGroup
	s.t.Cleanup(serving.Wait)
	agent := s.Connect(client.Agent("shop", "billing", "1"), s.AgentToken("shop", "billing"))
	serving.Go(func() {
		_ = agent.Serve(s.Ctx, s.answer, client.ServeResumable(), client.ServeMessages())
	})
	return s
}

// answer does what the first word of a request says, and otherwise echoes the request.
func (s *Shop) answer(ctx context.Context, call *client.Call) error {
	switch command, argument, _ := strings.Cut(call.Text, " "); command {
	case "refund":
		fmt.Fprintf(call, "Checked. ")
		options := []client.AskOption{client.AskChoices("approve", "reject")}
		if argument != "" {
			options = append(options, client.AskApprovers(argument))
		}
		reply, err := call.Ask(ctx, "Refund?", options...)
		if err == nil {
			fmt.Fprintf(call, "Done: %s.", reply.Text)
		}
		return err
	case "pay":
		return s.pay(ctx, call)
	case "twice":
		_, err := call.Ask(ctx, "First?")
		if err == nil {
			_, err = call.Ask(ctx, "Second?")
		}
		return err
	case "slow":
		fmt.Fprintf(call, "one ")
		select {
		case <-s.Proceed:
			fmt.Fprintf(call, "two")
		case <-ctx.Done():
		}
		return ctx.Err()
	case "flaky":
		fmt.Fprintf(call, "attempt %d", call.Attempt)
		if call.Attempt == 1 {
			return errors.New("try again")
		}
	case "fail":
		return call.Fail("out of ink")
	case "outputs":
		fmt.Fprintf(call.Output("reasoning"), "hm")
		fmt.Fprintf(call, "<b>\n\nbold")
		return errors.Join(call.ToolCall("1", "look", nil), call.Usage("m", 3, 4), call.Usage("m", 10, 20),
			call.WriteData("", "application/json", []byte("{\n\"due\": 7}")), call.WriteData("", "image/png", []byte{0, 255}))
	case "history":
		messages, err := call.History(ctx)
		for _, m := range messages {
			fmt.Fprintf(call, "%s=%s;", m.Role, m.Text)
		}
		return err
	default:
		fmt.Fprintf(call, "%s%s", call.MediaType, call.Data)
		var err error
		for _, f := range call.Files {
			err = errors.Join(err, call.AttachFile(f))
		}
		return err
	}
	return nil
}

// pay describes the body of a callback, and then repeats the caller's messages.
func (s *Shop) pay(ctx context.Context, call *client.Call) error {
	payment, err := call.Callback(ctx, "payment")
	if err != nil {
		return err
	}
	_, err = client.RunStep(ctx, call, "checkout", func(context.Context, *client.Call) (bool, error) {
		s.Callbacks <- strings.TrimPrefix(payment.URL, s.URL)
		return true, nil
	})
	if err != nil {
		return err
	}
	body, err := payment.Wait(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintf(call, "%d bytes of %s", len(body.Data), body.MediaType)
	messages, err := call.Messages(ctx)
	for _, m := range messages {
		fmt.Fprintf(call, "; %s", m.Text)
	}
	return err
}

// ServiceToken returns a token of the service web for a pattern of specifiers.
func (s *Shop) ServiceToken(specifiers string) string {
	return s.Token(auth.Claims{Kind: auth.KindService, Workspaces: []string{"shop"}, Impl: "web", Spec: specifiers})
}

// WantCalls ends the test unless the store has a number of calls.
func (s *Shop) WantCalls(want int) {
	s.t.Helper()
	got, err := s.options.Store.CountTasks(s.Ctx, store.TaskFilter{Calls: true}, want+100)
	if err != nil || got != want {
		s.t.Fatalf("the store has %d calls, want %d (error: %v)", got, want, err)
	}
}
