package outcome

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A request without a mode gets the declared mode and timeout. An explicit mode takes precedence.
func TestDeclaredTracking(t *testing.T) {
	t.Parallel()
	declared := topology.Defaults()
	declared.OnLag, declared.Ack = topology.Disconnect, topology.Ack{Mode: topology.All, Tracking: topology.Auto, MaxInFlight: 1, Timeout: 7 * time.Second}
	off := topology.Defaults()
	off.Ack.Timeout = 9 * time.Second
	table := New(Options{Topics: topology.NewTable([]topology.Topic{
		{Prefix: address.PrefixAllAgents, Workspace: "w", Settings: declared}, {Prefix: address.PrefixAllAgents, Settings: off},
	})})
	for _, test := range []struct {
		to      string
		asked   *aetherv1.Tracking
		want    aetherv1.TrackingMode // unspecified: none
		timeout time.Duration
	}{
		{"ga::w", nil, 0, 0},
		{"ga::w", &aetherv1.Tracking{}, aetherv1.TrackingMode_TRACKING_MODE_ALL, 7 * time.Second},
		{"ga::w", &aetherv1.Tracking{TimeoutMs: 10}, aetherv1.TrackingMode_TRACKING_MODE_ALL, 10 * time.Millisecond},
		{"ga::w", &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_STORED}, 0, 0},
		{"ga::w", &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_FIRST}, aetherv1.TrackingMode_TRACKING_MODE_FIRST, 7 * time.Second},
		{"ga::v", &aetherv1.Tracking{}, 0, 0},
		{"ga::v", &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_FIRST}, aetherv1.TrackingMode_TRACKING_MODE_FIRST, 9 * time.Second},
		{"gu::w", &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_ALL}, aetherv1.TrackingMode_TRACKING_MODE_ALL, defaultTimeout},
	} {
		to, err := address.Parse(test.to)
		if err != nil {
			t.Fatal(err)
		}
		got, rejected := table.Parse(&aetherv1.SendMessage{RequestId: "r", Tracking: test.asked}, to)
		if rejected != nil {
			t.Errorf("%s %v: %v", test.to, test.asked, rejected)
			continue
		}
		if (got == nil) != (test.want == 0) || got != nil && (got.wireMode() != uint8(test.want) || got.timeout != test.timeout) {
			t.Errorf("%s %v: got %+v", test.to, test.asked, got)
		}
	}
}
