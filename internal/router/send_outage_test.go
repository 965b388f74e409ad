package router

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestOutageThrottlesOnlyTheSendersThatAskForIt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := setup(t, func(o *Options) { o.PublishTimeout = 5 * time.Second })
		a, plain, b := w.agent("a", client(16)), w.agent("plain", client(16)), w.agent("b", client(16))
		a.sender.ThrottleOutages()
		w.warm(a, b)
		withID := func(sequence uint64) *aetherv1.SendMessage {
			msg := ordered(b.name, sequence, 0)
			msg.MessageId = msg.GetRequestId()
			return msg
		}
		w.log.HoldConfirms(true)
		a.expect(withID(1), "")
		plain.expect(ordered("ag::w::i::offline", 1, 0), "")
		e := a.answer().GetError()
		if e.GetCode() != string(wireerr.PublishFailed) || e.GetDetails()[throttledFrom] != "1" || e.GetDetails()["reason"] != reasonLogUnavailable {
			t.Fatalf("the unconfirmed send: %v", e)
		}
		if e := plain.answer().GetError(); e == nil || e.GetDetails()[throttledFrom] != "" {
			t.Errorf("without the extension: %v", e)
		}

		w.log.HoldConfirms(false)
		<-time.After(5 * time.Second)
		if err := a.sender.Send(withID(2)); err == nil || err.Code != wireerr.Unavailable || err.Details["reason"] != "" {
			t.Fatalf("the send behind it: %+v", err)
		}
		a.expect(withID(1), "")
		a.expect(withID(2), "")
		b.wants("1", "2")
	})
}
