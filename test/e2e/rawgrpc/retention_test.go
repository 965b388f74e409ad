//go:build integration

package rawgrpc

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// small configures 2 MB of log retention and a gateway cache of 1 MB. Without an age limit, the messages of closed
// windows get no copies.
var small = []string{
	"AETHER_STREAMS_PARTITIONS=1", "AETHER_STREAMS_RECENT_BYTES=1MiB", "AETHER_STREAMS_RETENTION_MAX_AGE=0",
	"AETHER_STREAMS_RETENTION_MAX_BYTES=2MiB", "AETHER_STREAMS_SEGMENT_BYTES=512KiB",
}

func TestDevRetention(t *testing.T) {
	t.Parallel()
	testRetention(t, startDev(t, small[:4]...))
}

func TestServeRetention(t *testing.T) {
	t.Parallel()
	testRetention(t, startServe(t, testservices.NewVirtualHost(t).URL(), testservices.Postgres(t).URL(), small...))
}

// One HistoryGap precedes the next message if retention removed undelivered ones. A receiver that
// missed nothing gets none, whether it was offline, connected or new.
func testRetention(t *testing.T, g *gateway) {
	const ws = "retention"
	sender, filler := connect(t, g, agent(ws, "i", "sender")), connect(t, g, user(ws, "filler", ws))
	loses, away, idle := user(ws, "loses", ws), agent(ws, "i", "away"), agent(ws, "i", "idle")
	for _, id := range []identity{away, idle} {
		p := connect(t, g, id, client(0))
		sender.stored(id.name, "done")
		p.acks(p.read().GetDeliveryId())
		p.leaves()
	}
	there := connect(t, g, idle, client(0))
	sender.stored(loses.name, numbered("lost", 1, 5)...)
	probes := make([]identity, 120)
	for i := range probes {
		probes[i] = user(ws, fmt.Sprint("probe", i), ws)
		sender.stored(probes[i].name, "lost")
	}

	// Send unrelated traffic until retention has removed all earlier messages.
	payload := strings.Repeat("x", 60_000)
	for i := range 200 {
		filler.stored("tb::"+ws+"::i", fmt.Sprint(i, payload))
	}
	sender.stored(loses.name, "kept")
	// Retention runs in the background. It has run when the message of a probe is gone.
	if !slices.ContainsFunc(probes, func(id identity) bool {
		time.Sleep(250 * time.Millisecond)
		m, err := connect(t, g, id, client(0)).await(func(m *down) bool { return m.GetMsg() != nil || m.GetGap() != nil })
		check(t, err)
		return m.GetGap() != nil
	}) {
		t.Fatal("retention has removed nothing")
	}

	gapless := func(p *peer, text string) {
		t.Helper()
		m, err := p.await(func(m *down) bool { return m.GetMsg() != nil || m.GetGap() != nil })
		check(t, err)
		if m.GetGap() != nil || string(m.GetMsg().GetPayload()) != text {
			t.Errorf("%s got %.300s, want %q", p.name(), m.String(), text)
		}
		p.acks(m.GetMsg().GetDeliveryId())
	}
	p := connect(t, g, loses, client(0))
	m, err := p.await(func(m *down) bool { return m.GetMsg() != nil || m.GetGap() != nil })
	check(t, err)
	if gap := m.GetGap(); gap.GetReason() != aetherv1.HistoryGap_REASON_RETENTION || gap.GetTopic() != loses.name {
		t.Fatalf("the first that comes is %.200q", m.String())
	}
	gapless(p, "kept")
	p.synced()
	p.leaves()
	p = connect(t, g, loses, client(0))
	sender.stored(loses.name, "next")
	gapless(p, "next")

	for _, id := range []identity{away, agent(ws, "i", "new")} {
		p := connect(t, g, id, client(0))
		sender.stored(id.name, "next")
		gapless(p, "next")
	}
	sender.stored(idle.name, "next")
	gapless(there, "next")
	there.synced()
	there.cut()
	there = reconnect(t, g, idle, client(0))
	sender.stored(idle.name, "after")
	gapless(there, "after")
}
