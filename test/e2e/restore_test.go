package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// forgetful makes a gateway keep so little of the log in memory that a backlog comes from the
// index and the broker.
var forgetful = []string{withOps, "AETHER_STREAMS_PARTITIONS=1", "AETHER_STREAMS_RECENT_BYTES=1MiB"}

// bury sends more foreign traffic than the gateway keeps in memory.
func bury(sender *peer, ws string) {
	sender.tb.Helper()
	for range 20 {
		sender.stored("gu::"+ws, strings.Repeat("x", 60_000))
	}
}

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

// A database without its newest commits once lacked the only record of these messages. They had
// a receipt and were never delivered, and `gateway where` reported them as acknowledged.
func TestDatabaseLosesItsNewestCommits(t *testing.T) {
	t.Parallel()
	t.Run("promotion of a lagging replica", func(t *testing.T) {
		t.Parallel()
		database := testservices.NewPostgres(t)
		testLostCommits(t, database, func(*gateway) func() { return database.LaggingReplica() })
	})
	t.Run("restore of a dump", func(t *testing.T) {
		t.Parallel()
		database := testservices.Postgres(t)
		testLostCommits(t, database, func(g *gateway) func() {
			restore := database.Dump()
			return func() {
				g.terminate()
				g.awaitExit(25 * time.Second)
				restore()
				g.restart()
			}
		})
	})
}

func testLostCommits(t *testing.T, database *testservices.Database, backUp func(*gateway) (lose func())) {
	const ws = "restored"
	f := &faults{gateway: startServe(t, testservices.NewVirtualHost(t).URL(), database.URL(), forgetful...)}
	g, from := f.gateway, user(ws, "w", ws)
	known, newcomer, worker := agent(ws, "i", "known"), agent(ws, "i", "new"), task(ws, "pool")
	sender, p := connect(t, g, from), connect(t, g, known, client(0))
	sender.stored(known.name, "consumed")
	p.acks(p.read().GetDeliveryId())
	p.leaves()

	lose := backUp(g)

	first := chat(newcomer.name, "m1")
	first.MessageId = "first"
	sender.accepted(first)
	sender.stored(newcomer.name, "m2")
	sender.stored(known.name, "m3")
	job := connect(t, g, worker, client(1)) // the database will not know its pool
	sender.stored("tb::"+ws+"::pool", "job")
	job.read()
	bury(connect(t, g, agent(ws+"-other", "i", "filler")), ws+"-other")
	if !eventually(patience, func() bool { return f.metric(t, "aether_notes_total") >= 2 }) {
		t.Fatal("the backlogs are not indexed")
	}
	lose()
	g.awaitReady(t, true, recovery)

	sender = reconnect(t, g, user(ws, "again", ws)) // the gateway may still hold dead connections
	if out := g.operate("where", "first", "--since", "10m"); !strings.Contains(out, "stored") || strings.Contains(out, "acked") {
		t.Errorf("before its delivery the message is reported as\n%s", out)
	}
	for _, x := range []struct {
		id   identity
		want []string
	}{{newcomer, []string{"m1", "m2"}}, {known, []string{"m3"}}} {
		p := reconnect(t, g, x.id, client(0))
		sender.stored(x.id.name, "last")
		wantTexts(t, p.until("last"), x.want)
		if gaps := gapsOf(p); len(gaps) > 0 {
			t.Errorf("%s got %v", x.id.name, gaps)
		}
	}
	job.cut()
	if got := string(reconnect(t, g, worker, client(0)).read().GetPayload()); got != "job" {
		t.Errorf("the next worker got %q", got)
	}
}

// An identity that was offline while its stream was recreated kept its position. Once the new
// stream had outgrown that, the identity missed messages without notice.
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
	g.awaitExit(25 * time.Second)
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

// A message id of a deleted workspace once counted as a duplicate in its successor.
func TestMessageIDInARecreatedWorkspace(t *testing.T) {
	t.Parallel()
	const ws = "recreated"
	g := startServe(t, testservices.NewVirtualHost(t).URL(), testservices.Postgres(t).URL(), "AETHER_STREAMS_PARTITIONS=1")
	from, to := agent(ws, "i", "sender"), agent(ws, "i", "offline")
	m := chat(to.name, "same")
	m.MessageId = "reused"
	sender := connect(t, g, from)
	sender.accepted(m)
	sender.leaves()
	g.operate("workspace", "delete", ws)
	time.Sleep(store.WorkspaceRest) // the name is blocked for this long
	g.operate("workspace", "create", ws)

	sender = reconnect(t, g, from)
	if sender.accepted(m).GetDuplicate() {
		t.Error("the new message counts as a duplicate")
	}
	sender.stored(to.name, "last")
	if out := g.operate("where", "reused", "--since", "10m"); !strings.Contains(out, "stored") || strings.Contains(out, "acked") {
		t.Errorf("before its delivery the message is reported as\n%s", out)
	}
	wantTexts(t, connect(t, g, to, client(0)).until("last"), []string{"same"})
}

// Sends need no write to the database, also to an address that is offline.
func TestSendToAnOfflineAddressWithoutTheDatabase(t *testing.T) {
	t.Parallel()
	const ws = "no-database"
	database := testservices.NewPostgres(t)
	g := startServe(t, testservices.NewVirtualHost(t).URL(), database.URL())
	sender, to := connect(t, g, user(ws, "w", ws)), agent(ws, "i", "offline")
	database.Kill()
	sender.stored(to.name, "m1", "m2")
	g.kill()
	database.Start()
	g.restart()
	wantTexts(t, connect(t, g, to, client(0)).reads(2), []string{"m1", "m2"})
}
