//go:build release

package rabbitmq

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestBrokerFaults(t *testing.T) {
	t.Parallel()
	b := testservices.NewBroker(t)
	d := openDriver(t, Options{URLs: []string{b.URL()}, Streams: newStreams(1)})
	flow(t, d, 4000, func(progress func(int)) {
		p, _ := openProducer(t, d, "idle")
		c, _ := openConsumer(t, d, streams.Next())
		b.Stop()
		hanging(t, d, p, c)
		b.Cont()
		progress(2000)
		p, _ = openProducer(t, d, "idle")
		c, _ = openConsumer(t, d, streams.Next())
		b.Kill()
		waitClosed(t, p.Done(), 2*time.Second, "producer's done")
		waitClosed(t, c.Done(), 2*time.Second, "consumer's done")
		b.Start()
	})
}
