//go:build integration

package conformance

import (
	"os"
	"path/filepath"
	"syscall"
)

// backUp runs `gateway backup` beside the scenario's own gateway. restore replaces that gateway's data with the backup.
func (w *world) backUp() (restore func()) {
	g, archive := w.deployment.gateways[0], filepath.Join(w.TempDir(), "backup.tar.gz")
	data := g.Args[len(g.Args)-1]
	g.Run(w.T, "backup", archive, "--data-dir", data)
	return func() {
		must(w.T, g.Stop(syscall.SIGKILL))
		must(w.T, os.RemoveAll(data))
		g.Run(w.T, "restore", archive, "--data-dir", data)
		must(w.T, g.Start())
	}
}

// rejoin lets a client that is offline connect again. A killed gateway does not resume its session.
func (p *peer) rejoin() {
	p.t.Helper()
	for _, proxy := range p.proxies {
		proxy.Refuse(false)
	}
	waits.Await(p.t, "a new session", func() bool { return p.wait(p.submit("get", Frame{Key: "any"})).Code == "" })
}

func restoredGateway(w *world) {
	w.deployment = startDev(w.T)
	ordered, unordered := inOrder(w.agent("ordered")), w.agent("unordered")
	unordered.Concurrency, unordered.Unordered = 4, true
	w.produce(ordered.Identity, "finished", "hold: running", "queued")
	w.produce(unordered.Identity, "hold: running", "hold: unsent ack")
	restore := w.backUp()

	a, b := w.connect(ordered), w.connect(unordered)
	a.wantMessages("finished")
	running := a.nextTry("hold: running", 1)
	held := map[string]Frame{}
	for range 2 { // they start in any order
		m := b.next("message")
		held[m.Text] = m
	}

	// A restart repeats nothing, although the gateway may have lost the acks.
	a.offline()
	b.offline()
	must(w.T, w.deployment.gateways[0].Restart(syscall.SIGKILL))
	a.rejoin()
	b.rejoin()
	w.produce(b.address, "after the restart")
	b.wantMessages("after the restart")

	a.offline()
	b.offline()
	b.finish(held["hold: unsent ack"])
	restore()
	a.rejoin()
	b.rejoin()
	a.finish(running)
	a.wantMessages("finished")
	a.finish(a.nextTry("hold: running", 1))
	a.wantMessages("queued")

	// Only the message whose handler still runs waits for it.
	b.finish(b.nextTry("hold: unsent ack", 1))
	w.produce(b.address, "after the restore")
	b.wantMessages("after the restore")
	b.finish(held["hold: running"])
	b.finish(b.nextTry("hold: running", 1))
	w.produce(b.address, "last")
	b.wantMessages("last")
}

// A client tracks no task that it knows as ended, so it would not name the attempt, nor report the task's next end.
func restoredTask(w *world) {
	w.deployment = startDev(w.T)
	creator, options := w.connectAt(w.drivers[golang], 0, w.agent("a")), w.agent("b")
	task := creator.do("createTask", Frame{To: options.Identity})
	restore := w.backUp()
	worker := w.connect(options)
	equal(w.T, "the assigned task", worker.next("assigned").Task, task.Task)
	w.deployment.operate(w.T, "tasks", "cancel", task.Task)
	worker.awaitProgress(task.Task, "cancelled")

	worker.offline()
	restore()
	worker.rejoin()
	equal(w.T, "the restored task", worker.next("assigned").Task, task.Task)
	worker.offline()
	w.deployment.operate(w.T, "tasks", "cancel", task.Task)
	worker.rejoin()
	worker.awaitProgress(task.Task, "cancelled")
}
