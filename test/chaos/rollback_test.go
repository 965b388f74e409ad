package chaos

import (
	"math/rand/v2"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/test/chaos/check"
)

// TestDatabaseLosesItsLastSeconds fails over to a lagging replica again and again, and kills a
// gateway with every second failover. No message with a receipt may be lost.
//
// It is a run of its own because the lost commits void other promises. Tasks exist only in the
// database, so the workload has none. Acknowledgements are lost too, so messages come again
// without the flag, and jobs come again out of order.
func TestDatabaseLosesItsLastSeconds(t *testing.T) {
	if *nodesFlag == 0 {
		t.Skip("the embedded mode has one file for the log and the store")
	}
	dir, rec := logs(t), newRecorder()
	d := deploy(t, rec, dir, *gatewaysFlag, *nodesFlag)
	t.Cleanup(d.end)
	w := newWorkload(t, rec, d.nodes, *seedFlag, *paceFlag)
	t.Cleanup(w.cancel)
	w.addRenderPool()
	w.start()
	rng := rand.New(rand.NewPCG(*seedFlag, 11))
	pause := func(most time.Duration) { <-time.After(time.Duration(rng.Int64N(int64(most)))) }
	for n, end := 0, time.Now().Add(*lengthFlag); n < 2 || time.Now().Before(end); n++ {
		failOver := d.database.LaggingReplica()
		fault := check.Event{Kind: check.Fault, Who: "lose postgres", Text: "postgres loses its last seconds"}
		rec.note(fault)
		pause(10 * time.Second)
		victim := d.nodes[rng.IntN(len(d.nodes))]
		if n%2 == 1 {
			victim.end(syscall.SIGKILL, 0)
		}
		failOver()
		if n%2 == 1 {
			victim.start()
		}
		for _, node := range d.nodes {
			node.awaitReady(patience)
		}
		fault.Kind = check.Healed
		rec.note(fault)
		pause(5 * time.Second)
	}
	w.finish(settleLimit)

	h := rec.history()
	must(t, save(h, filepath.Join(dir, "history.txt"), filepath.Join(dir, "history.json")))
	result := check.Judge(h)
	t.Logf("seed %d, %d gateways, %d RabbitMQ nodes\n%s", *seedFlag, len(d.nodes), *nodesFlag, result.Table())
	result.Violations = slices.DeleteFunc(result.Violations, func(v check.Violation) bool {
		switch v.Rule {
		case check.Duplicated, check.Unflagged:
			return true
		case check.Reordered, check.Positions:
			return v.Message.To == renderPool || v.Message.To == "tb::"+ws+"::pool" || v.Rule == check.Positions
		}
		return false
	})
	report(t, h, result)
}
