package e2e

import (
	"fmt"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// operate runs an operator's command and returns its output.
func (g *gateway) operate(args ...string) string {
	g.tb.Helper()
	token, err := createToken(g.tb, "--kind", "operator")
	check(g.tb, err)
	out, stderr, code, err := command([]string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + token}, append(args, "--timeout", patience.String())...)
	if err != nil || code != 0 {
		g.tb.Fatalf("gateway %q: exit %d, %v\n%s", args, code, err, stderr)
	}
	return out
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

// An identity that is offline while its stream is recreated has a position in the old stream. It
// must not silently miss messages once the new stream has grown past that position.
func TestStreamRecreatedWhileOffline(t *testing.T) {
	t.Parallel()
	const ws, stream = "offline", "aether.p0000"
	f, host := newHosted(t, "AETHER_STREAMS_PARTITIONS=1")
	g, to := f.gateway, agent(ws, "i", "offline")
	sender, p := connect(t, g, user(ws, "w", ws)), connect(t, g, to, client(0))
	for i := range 10 { // an entry each
		sender.stored(to.name, fmt.Sprint("old ", i))
		p.acks(p.read().GetDeliveryId())
	}
	p.leaves()
	sender.stored(to.name, "lost")
	g.terminate()
	g.awaitExit()
	host.DeleteStream(stream)
	g.restart()

	sender = connect(t, g, user(ws, "again", ws))
	want := numbered("new", 1, 40)
	for _, text := range want {
		sender.stored(to.name, text)
	}
	p = connect(t, g, to, client(0))
	sender.stored(to.name, "last")
	got := p.until("last")
	wantTexts(t, got, want)
	if gaps := gapsOf(p); len(gaps) != 1 || gaps[0].GetReason() != aetherv1.HistoryGap_REASON_RECREATED || gaps[0].GetTopic() != to.name {
		t.Errorf("the identity got the gaps %v", gaps)
	}
	newcomer := connect(t, g, agent(ws, "i", "new"), client(0))
	sender.stored(newcomer.id.name, "first")
	if newcomer.read(); len(gapsOf(newcomer)) > 0 {
		t.Errorf("a new identity got the gaps %v", gapsOf(newcomer))
	}
}
