//go:build integration

package rawgrpc

import (
	"slices"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// In these tests RabbitMQ loses its page cache. Each message that gets a receipt afterwards must
// arrive (delivery rule C11).

// wantRecovery reads up to the message "last". It expects texts among the messages, and a gap.
func wantRecovery(t *testing.T, p *peer, texts []string) {
	t.Helper()
	missing := slices.Clone(texts)
	for _, m := range p.until("last") {
		missing = slices.DeleteFunc(missing, func(text string) bool { return text == string(m.GetPayload()) })
	}
	if len(missing) > 0 {
		t.Errorf("%d of %d messages with a receipt did not arrive: %q", len(missing), len(texts), missing)
	}
	if gaps := gapsOf(p); len(gaps) == 0 || gaps[0].GetReason() != aetherv1.HistoryGap_REASON_RECREATED {
		t.Errorf("the receiver got the gaps %v", gaps)
	}
}

// The gateway fails with the broker. The database keeps a position in the lost part of the log.
func TestPowerFailureLosesNoLaterMessage(t *testing.T) {
	t.Parallel()
	const ws = "power"
	f := newFaults(t, testservices.Postgres(t).URL(), "AETHER_STREAMS_PARTITIONS=1")
	to := agent(ws, "i", "r")
	sender, receiver := connect(t, f.gateway, user(ws, "s", ws)), connect(t, f.gateway, to, client(0))
	sender.stored(to.name, "on disk")
	receiver.acks(receiver.read().GetDeliveryId())
	powerFails := f.broker.Synced()
	for _, text := range numbered("cached", 1, 50) { // an entry each
		sender.stored(to.name, text)
		receiver.acks(receiver.read().GetDeliveryId())
	}
	receiver.leaves()
	f.Kill()
	powerFails()
	f.broker.Start()
	check(t, f.Start())
	f.awaitReady(t, true)

	sender = connect(t, f.gateway, user(ws, "again", ws))
	want := numbered("new", 1, 100)
	for _, text := range append(want, "last") {
		sender.insist(chat(to.name, text))
	}
	wantRecovery(t, connect(t, f.gateway, to, client(1000)), want)
}

// The gateway outlives the broker. After the gap, the sender resends the lost messages under their ids.
func TestResendAfterAPowerFailureIsStored(t *testing.T) {
	t.Parallel()
	const ws = "resend"
	f := newFaults(t, testservices.Postgres(t).URL(), "AETHER_STREAMS_PARTITIONS=1")
	to, from := agent(ws, "i", "r"), agent(ws, "i", "s")
	sender, observer := connect(t, f.gateway, from), take(connect(t, f.gateway, agent(ws, "i", "observer"), client(0)))
	sender.insist(chat(to.name, "on disk"))
	powerFails := f.broker.Synced()
	lost := numbered("cached", 1, 20)
	for _, text := range lost {
		sender.insist(chat(to.name, text))
	}
	powerFails()
	f.broker.Start()
	sender.insist(chat(to.name, "probe"))
	noticed := func() bool {
		observer.mu.Lock()
		defer observer.mu.Unlock()
		return len(observer.gaps) > 0
	}
	if !testwait.Within(patience, noticed) {
		t.Fatal("the gateway reports no gap")
	}

	for _, text := range append(lost, "last") {
		sender.insist(chat(to.name, text))
	}
	wantRecovery(t, connect(t, f.gateway, to, client(1000)), lost)
}

// gapsOf returns the history gaps that a peer has received and not read.
func gapsOf(p *peer) (list []*aetherv1.HistoryGap) {
	for _, m := range p.kept {
		if m.GetGap() != nil {
			list = append(list, m.GetGap())
		}
	}
	return list
}
