//go:build integration

package conformance

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Only the Go SDK has agents with a state, so the test itself runs the counter.
func requestKey(w *world) {
	counter := agent.New()
	agent.OnTx(agent.NewState[int](counter), "#", func(_ context.Context, tx *agent.Tx[int], _ any) (int, error) {
		tx.State++
		return tx.State, nil
	})
	to := w.agent("counter").Identity
	o := client.Options{
		Addr: w.deployment.gateways[0].GRPC, Identity: client.Agent(w.ws, "agent", "counter"), Token: w.deployment.token(w.T, to, w.ws, time.Now().Add(time.Hour)),
	}
	counter.Configure(&o)
	c, err := client.Connect(w.Context(), o)
	if err != nil {
		w.Fatal(err)
	}
	defer c.Close(w.Context())

	phone, laptop, other := w.connect(w.user("ann", "phone")), w.connect(w.user("ann", "laptop")), w.connect(w.user("bob", "phone"))
	for _, step := range []struct {
		sender     *peer
		key, reply string
	}{{phone, "é 1", "1"}, {phone, "é 1", "1"}, {laptop, "é 1", "1"}, {other, "é 1", "2"}, {phone, "2", "3"}, {phone, "", "4"}, {phone, "", "5"}} {
		step.sender.want("request", Frame{To: to, Text: "{}", Key: step.key}, Frame{Text: step.reply, Source: to})
	}
	phone.reject("request", Frame{To: to, Text: "{}", Kind: "emptyKey"}, "ERR_INVALID_ARGUMENT")
}
