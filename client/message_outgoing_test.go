package client

import (
	"bytes"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestEarlyReceiptDoesNotRecycleTheFrameOfTheWriter(t *testing.T) {
	t.Parallel()
	for _, size := range []int{10, 10_000} {
		c := &Client{requests: new(requests), session: Session{MaxPayload: size}}
		l := &link{c: c}
		c.sends = newSendQueue(c)
		c.sends.link = l
		payload := bytes.Repeat([]byte("a"), size)
		if _, err := c.SendAsync(t.Context(), "ag::w::i::s", payload); err != nil {
			t.Fatal(err)
		}
		o := c.sends.next(l)
		c.sends.stored(&aetherv1.SendReceipt{RequestId: o.requestID})
		if _, err := c.SendAsync(t.Context(), "ag::w::i::s", make([]byte, size)); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(o.frame.GetSend().GetPayload(), payload) {
			t.Errorf("the payload of %d bytes changed before it was written", size)
		}
	}
}
