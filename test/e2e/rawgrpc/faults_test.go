//go:build integration

package rawgrpc

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// faults is the fixture for scenarios that kill the gateway or its backends. They need their own
// gateway and run sequentially.
type faults struct {
	*gateway
	broker *testservices.Broker // nil unless the test has a broker of its own
	proxy  *faultproxy.Proxy    // in front of the broker; nil under dev
}

func TestDevFaults(t *testing.T) {
	t.Parallel()
	f := &faults{gateway: startDev(t)}
	f.play(t)
}

func TestServeFaults(t *testing.T) {
	alone(t)
	f, _ := newHosted(t)
	f.play(t)
}

// revive starts the killed broker and waits until it serves the gateway's streams.
func (f *faults) revive() {
	f.broker.Start()
	placement := streams.Placement{Partitions: 4} // the default, which all test gateways use
	names := []string{streams.DeadLetterStream}
	for i := range placement.Count() {
		names = append(names, placement.StreamName(i))
	}
	f.broker.AwaitStreams(names...)
}

func (f *faults) play(t *testing.T) {
	for _, s := range []struct {
		name string
		run  func(*testing.T, *faults)
	}{
		{"every workspace's events", testAllEvents},
		{"hundred sends", testHundredSends},
		{"gateway killed", testGatewayKilled},
		{"gateway terminated", testGatewayTerminated},
	} {
		t.Run(s.name, func(t *testing.T) { s.run(t, f) })
	}
	if f.proxy == nil {
		return
	}
	t.Run("held confirms", func(t *testing.T) { testHeldConfirms(t, f) })
	t.Run("broker connections cut", func(t *testing.T) { testBrokerCut(t, f) })
}
