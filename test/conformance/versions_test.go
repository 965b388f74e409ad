//go:build integration

package conformance

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// pinned starts a replica that takes only one version. The code of all versions fits the same journal.
func (w *world) pinned(version int64) *peer {
	w.Helper()
	code := []Frame{silent("charge"), approveOrder, {Op: "sleep", DelayMs: 1}, silent("ship"), {Op: "version"}}
	return w.connect(w.replica()).serveRelease(Frame{Concurrency: 2, Number: version, Oldest: version, Script: code})
}

func threeVersionsInOnePool(w *world) {
	callers := []*peer{w.connect(w.user("ann", "tab")), w.connect(w.user("bob", "tab"))}
	var replicas []*peer
	var calls, replies []Frame
	begin := func(count int) {
		for range count {
			calls = append(calls, callers[len(calls)%2].start(w.pool()))
		}
		for i := len(replies); i < len(calls); i++ {
			replies = append(replies, reply(calls[i], callers[i%2].question(calls[i], approveOrder.Text), "yes"))
		}
	}
	for version := range int64(3) {
		replicas = append(replicas, w.pinned(version+1))
		waits.Await(w.T, "a call of the new version", func() bool {
			begin(1)
			return len(replicas[version].all("run")) > 0
		})
		begin(testtier.Size(12, 300))
	}
	var results []<-chan Frame
	for i, approval := range replies {
		results = append(results, callers[i%2].submit("answer", approval))
	}
	versions := map[string]string{}
	for i, call := range calls {
		caller := callers[i%2]
		caller.check("answer", caller.wait(results[i]))
		versions[call.Task] = strings.TrimPrefix(caller.do("read", call).Text, "yes")
	}
	for i, replica := range replicas {
		for _, run := range replica.all("run") {
			equal(w.T, "the version of a call on its replica", versions[run.Task], fmt.Sprint(i+1))
		}
		w.Logf("version %d has ended %d calls in %d runs", i+1, replica.timesRun("ship"), len(replica.all("run")))
	}
	equal(w.T, "the side effects", len(strings.Fields(effects(replicas...))), 2*len(calls))
	equal(w.T, "the notices of holds", callers[0].notices()+callers[1].notices(), 0)
}

func versionWithoutAHandler(w *world) {
	caller, old := w.connect(w.user("ann", "tab")), w.pinned(1)
	r := &rollout{world: w, caller: caller, call: caller.start(w.pool())}
	question := caller.question(r.call, approveOrder.Text)
	old.do("close", Frame{})
	caller.do("answer", reply(r.call, question, "yes"))
	caller.wantQueued(r.call, "is offline")
	equal(w.T, "the call is held without any handler", caller.do("getTask", r.call).Held, false)

	next := w.pinned(2)
	r.wantHeld("the call has version 1, which no connected handler takes")
	preview := w.deployment.gateways[0].Operator(w.T).Expect(w.T, 1, "calls", "continue", r.call.Task, "--timeout", "1m")
	equal(w.T, "the preview names the option", strings.Contains(preview, "`oldest` must be at most 1"), true)
	mistyped := w.deployment.operate(w.T, "calls", "list", "--to", w.pool()+"s", "--version", "1")
	equal(w.T, "a mistyped address gets a warning", strings.Contains(mistyped, "check the address"), true)
	w.pinned(1)
	caller.want("read", r.call, Frame{Text: "yes1"})
	equal(w.T, "the runs of version 2", len(next.all("run")), 0)
}
