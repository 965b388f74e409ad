//go:build integration || race

package a2a_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// shop is a gateway with the agent at a2atest.Address.
type shop struct {
	*a2atest.Gateway
	t     *testing.T
	agent *client.Client
	// proceed lets one handler continue, and stopped reports that one was cancelled.
	proceed, stopped chan struct{}
}

// connectShop starts a gateway and connects the agent, which does not serve yet.
func connectShop(t *testing.T, card *client.Card, o httpapi.Options, options ...gatewaytest.Option) *shop {
	t.Helper()
	s := &shop{Gateway: a2atest.Start(t, o, options...), t: t, proceed: make(chan struct{}, 1), stopped: make(chan struct{}, 16)}
	s.agent = a2atest.Must(s.Connect(client.Options{Card: card}))(t)
	return s
}

func openShop(t *testing.T, options ...gatewaytest.Option) *shop {
	t.Helper()
	return connectShop(t, &client.Card{}, httpapi.Options{}, options...).serve()
}

func (s *shop) serve() *shop {
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = s.agent.Serve(s.Ctx, s.answer)
	}()
	s.t.Cleanup(func() { <-done })
	return s
}

func (s *shop) answer(ctx context.Context, call *client.Call) (err error) {
	switch {
	case call.Text == "plan":
		_, _ = fmt.Fprint(call, "Planned. ")
		err = call.NeedsInput("Go on?")
	case call.Resumed && call.Text == "flaky" && call.Attempt == 1:
		_, _ = call.WriteString("void")
		err = errors.New("try again")
	case call.Resumed:
		_, err = fmt.Fprintf(call, "%s owes nothing.", call.Text)
	case call.Text == "ask":
		err = call.NeedsInput("Which account?")
	case call.Text == "fail":
		err = errors.New("out of ink")
	case call.Text == "reject":
		err = call.Reject("not my job")
	case call.Text == "flaky" && call.Attempt == 1:
		_, _ = call.WriteString("void")
		err = errors.New("try again")
	case call.Text == "slow":
		_, _ = call.WriteString("one ")
		select {
		case <-s.proceed:
			_, err = call.WriteString("two")
		case <-ctx.Done():
			s.stopped <- struct{}{}
		}
	case call.Text == "large":
		_, _ = call.WriteString(strings.Repeat("x", 15<<20))
		<-ctx.Done()
	case call.Text == "outputs":
		_, _ = fmt.Fprint(call.Output("reasoning"), "hm")
		err = errors.Join(call.WriteData("", "application/json", []byte(`{"due":0}`)), call.WriteData("", "image/png", []byte{0, 255}))
	case call.Text == "who":
		_, err = fmt.Fprint(call, call.Caller, " ", call.Metadata["traceparent"])
	default:
		_, err = fmt.Fprintf(call, "%s<%s>", call.MediaType, call.Data)
	}
	return err
}
