//go:build integration

package jobs

import (
	"context"
	"encoding/binary"
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/test/tools/inboxload"
)

// Nothing paces the neighbour here, so the stream fills faster than the gateway can copy the small messages.
// A run at full size changes no setting of `gateway dev`.
func TestManySmallMessagesOutlastANeighbourAtFullSpeed(t *testing.T) {
	t.Parallel()
	unread, stream := testtier.Size(10_000, 300_000), testtier.Size(16<<20, 1<<30)
	deployment, dir := testgateway.New(t), t.TempDir()
	if !testtier.Long() {
		deployment = deployment.With(fmt.Sprint("AETHER_STREAMS_RETENTION_MAX_BYTES=", stream))
	}
	g := deployment.StartGateway(t, "dev", "--data-dir", dir)
	connect := func(workspace, spec string, handler client.Handler) *client.Client {
		c, err := client.Connect(bounded(t), client.Options{
			Addr: g.GRPC, Identity: client.Agent(workspace, "bot", spec), Handler: handler, Logger: slog.New(slog.DiscardHandler),
			Token: g.Token(t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: "bot", Spec: spec}),
			OnNotice: func(n client.Notice) {
				if gap, lost := n.(client.Gap); lost {
					t.Errorf("the agent of %s got %+v", workspace, gap)
				}
			},
		})
		must(t, err)
		t.Cleanup(func() { _ = c.Close(context.Background()) })
		return c
	}
	sendNumbered(t, connect("quiet", "sender", nil), client.Agent("quiet", "bot", "offline").Address(), unread, 100)
	disks := inboxload.OpenDataDir(t, dir)
	newest := disks.Last()

	const floodPayload = 16 << 10
	began, flood := time.Now(), 2*stream+stream/8
	receiver := connect("busy", "receiver", func(context.Context, *client.Message) error { return nil })
	sendNumbered(t, connect("busy", "sender", nil), receiver.Address(), flood/floodPayload, floodPayload)
	t.Logf("the neighbour sent %.0f MB a second, and the store has %d copies", float64(flood)/1e6/time.Since(began).Seconds(), disks.Copies())
	for copies := disks.Copies(); disks.First() <= newest; copies = disks.Copies() {
		testwait.Eventually(t, "the copier or the retention continues", func() bool { return disks.Copies() > copies || disks.First() > newest })
	}

	var received atomic.Int64
	connect("quiet", "offline", func(_ context.Context, m *client.Message) error {
		got, want := int64(binary.BigEndian.Uint64(m.Payload)), received.Add(1)-1
		if got != want && !t.Failed() {
			t.Errorf("got message %d, want %d", got, want)
		}
		return nil
	})
	for seen := received.Load(); seen < int64(unread) && !t.Failed(); seen = received.Load() {
		testwait.Eventually(t, fmt.Sprint("more than ", seen, " messages arrive"), func() bool { return received.Load() > seen || t.Failed() })
	}
}

// sendNumbered sends messages as fast as their receipts allow, with 512 in flight. Each payload begins with its number.
func sendNumbered(t *testing.T, c *client.Client, to string, count, size int) {
	t.Helper()
	inFlight := make([]*client.Pending, 512)
	for i := range count + len(inFlight) {
		slot := &inFlight[i%len(inFlight)]
		if *slot != nil {
			_, err := (*slot).Wait(t.Context())
			must(t, err)
			*slot = nil
		}
		if i < count {
			payload := make([]byte, size)
			binary.BigEndian.PutUint64(payload, uint64(i))
			pending, err := c.SendAsync(t.Context(), to, payload)
			must(t, err)
			*slot = pending
		}
	}
}
