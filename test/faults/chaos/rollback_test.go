//go:build release

package chaos

import (
	"math/rand/v2"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/test/faults/chaos/check"
)

const rollback = "rollback postgres"

// TestDatabaseLosesItsLastSeconds fails over to a lagging replica again and again, and kills a
// gateway with every second failover. No message with a receipt may be lost.
//
// It is a run of its own because tasks exist only in the database, so the workload has none.
func TestDatabaseLosesItsLastSeconds(t *testing.T) {
	if *nodesFlag == 0 {
		t.Fatal("this test needs PostgreSQL; run it with -chaos.nodes 1 or 3")
	}
	dir, rec := logs(t), newRecorder()
	d := deploy(t, rec, dir, *gatewaysFlag, *nodesFlag)
	t.Cleanup(d.end)
	w := newWorkload(t, rec, d.nodes, *seedFlag, *paceFlag)
	t.Cleanup(w.cancel)
	w.supervise()
	w.addRenderPool()
	w.start()
	rng := rand.New(rand.NewPCG(*seedFlag, 11))
	pause := func(least, most time.Duration) { <-time.After(least + time.Duration(rng.Int64N(int64(most-least)))) }
	for n, end := 0, time.Now().Add(*lengthFlag/3); n < 2 || time.Now().Before(end); n++ {
		failOver := d.database.LaggingReplica()
		pause(3*time.Second, 10*time.Second)
		fault := check.Event{Kind: check.Fault, Who: rollback, Text: "postgres loses its last seconds", Rollback: true}
		rec.note(fault)
		victim := d.nodes[rng.IntN(len(d.nodes))]
		if n%2 == 1 {
			victim.end(syscall.SIGKILL, 0)
		}
		failOver()
		if n%2 == 1 {
			victim.start()
		}
		for _, node := range d.nodes {
			node.awaitReady(waitLimit)
		}
		fault.Kind = check.Healed
		rec.note(fault)
		pause(time.Second, 5*time.Second)
	}
	w.finish(settleLimit)

	h := rec.history()
	must(t, save(h, filepath.Join(dir, "history.txt"), filepath.Join(dir, "history.json")))
	result := check.Judge(h)
	t.Logf("seed %d, %d gateways, %d RabbitMQ nodes\n%s", *seedFlag, len(d.nodes), *nodesFlag, result.Table())
	report(t, h, result)
}
