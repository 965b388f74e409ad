//go:build integration

package conformance

import (
	"slices"
	"strings"
	"time"
)

const keyReused = "ERR_KEY_REUSED"

// creating returns the text whose handler creates some tasks. No worker takes them.
func creating(tasks ...Frame) string {
	for i := range tasks {
		tasks[i].Pool = "absent"
	}
	return "tasks:" + encode(tasks)
}

// nextCreations returns the results of a handler's next run, and ends that with an outcome.
func (p *peer) nextCreations(outcome string) []string {
	p.t.Helper()
	run, end := p.next("created"), Frame{Outcome: outcome, Reason: "the test fails this run"}
	end.Handle = run.Handle
	p.do("finish", end)
	return run.Texts
}

// wantDifferentTasks checks that each result is the id of another task.
func (w *world) wantDifferentTasks(results ...[]string) {
	w.Helper()
	ids := slices.Concat(results...)
	isError := func(result string) bool { return strings.Contains(result, "_") }
	if slices.ContainsFunc(ids, isError) || len(slices.Compact(slices.Sorted(slices.Values(ids)))) != len(ids) {
		w.Errorf("the results %q are not different tasks", ids)
	}
}

func automaticKeys(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.agent("b"))
	order := Frame{To: receiver.address, Text: creating(
		Frame{Text: "march"}, Frame{Text: "march"}, Frame{Text: "april"}, Frame{Text: "march", Kind: "export"},
		Frame{Text: "march", Metadata: map[string]string{"part": "2"}}, Frame{Text: "march", Notify: true},
	)}
	sender.do("send", order)
	first := receiver.nextCreations("fail")
	equal(w.T, "the tasks of the redelivery", receiver.nextCreations("deadLetter"), first)
	for range 2 {
		sender.next("deadLetter")
		w.deployment.operate(w.T, "dead-letters", "replay", "--all", "--prefix", receiver.address)
		equal(w.T, "the tasks of the replay", receiver.nextCreations("deadLetter"), first)
	}
	sender.do("send", order)
	w.wantDifferentTasks(first, receiver.nextCreations(""))
}

// The job's first worker has the Go SDK, so all SDKs must derive the same keys.
func automaticKeysOfAJob(w *world) {
	durable := w.worker()
	durable.Durable = true
	w.connect(w.user("ann", "tab"))
	first := w.connectAt(w.drivers[golang], 0, durable)
	later := time.Now().Add(time.Hour).UnixMilli()
	w.produce(w.pool(), creating(
		Frame{Text: "märz", Kind: "import", Metadata: map[string]string{"b": "1", "a": "\U0001F600"}, StartAtMs: later},
		Frame{Viewer: w.ws + "-ann", Watchers: []string{"role::staff", "role::audit"}},
	))
	tasks := first.next("created").Texts
	w.wantDifferentTasks(tasks)
	first.crash()
	equal(w.T, "the tasks of the second worker", w.connect(durable).nextCreations(""), tasks)
}

func noAutomaticKeys(w *world) {
	sender, text := w.connect(w.agent("a")), creating(Frame{Text: "march"})
	windows := []*peer{w.connect(w.user("ann", "1")), w.connect(w.user("ann", "2"))}
	for _, track := range []bool{false, true} {
		sent := sender.submit("send", Frame{To: "gu::" + w.ws, Text: text, Track: track})
		w.wantDifferentTasks(windows[0].nextCreations(""), windows[1].nextCreations(""))
		sender.check("send", sender.wait(sent))
	}

	worker := w.connect(withTaskHandler(w.agent("b")))
	sender.do("createTask", Frame{To: worker.address, Text: text, Attempt: 2})
	w.wantDifferentTasks(worker.nextCreations("fail"), worker.nextCreations(""))
}

func keysOfWork(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	receiver.do("serve", Frame{Concurrency: 1, Resumable: true})
	wantTwoRuns := func(what string, firstOutcome string) {
		w.Helper()
		first := receiver.nextCreations(firstOutcome)
		equal(w.T, "the first run of "+what, first, []string{"ERR_INVALID_ARGUMENT", first[1], first[1], keyReused, keyReused})
		w.wantDifferentTasks(first[1:2])
		equal(w.T, "the second run of "+what, receiver.nextCreations(""), first)
	}
	const key = "bill {work}"
	text := creating(
		Frame{Key: key, Text: "refused", Watchers: []string{"role::staff"}}, // it lacks a viewer, and so leaves the key free
		Frame{Key: key, Text: "{clock}"}, Frame{Key: key, Text: "{clock}"},
		Frame{Key: key, Text: "another"}, Frame{Key: key, Text: "{clock}", StartAtMs: 1},
	)
	sender.do("send", Frame{To: receiver.address, Text: text})
	wantTwoRuns("a message", "fail")
	sender.do("createTask", Frame{To: receiver.address, Text: text, Attempt: 2})
	wantTwoRuns("a task", "fail")
	sender.do("call", Frame{To: receiver.address, Text: text, Attempt: 2})
	wantTwoRuns("a call", "fail")
	wantTwoRuns("a step", "fail")

	sender.do("send", Frame{To: receiver.address, Text: creating(Frame{Key: "bill 7", Text: "{clock}"})})
	w.wantDifferentTasks(receiver.nextCreations("fail"))
	equal(w.T, "the second run with a key that is not the work's", receiver.nextCreations(""), []string{keyReused})
}

func oneKeyOneTask(w *world) {
	first, second := w.connect(w.worker()), w.connect(w.worker())
	request := Frame{Pool: "absent", Key: "order-7", Text: "march"}
	task := first.do("createTask", request)
	first.do("cancelTask", task)
	request.Metadata = map[string]string{"try": "2"}
	second.want("createTask", request, task)
	request.Text = "april"
	for _, p := range []*peer{first, second} {
		if result := p.wait(p.submit("createTask", request)); result.Code != keyReused || !strings.Contains(result.Reason, task.Task) {
			w.Errorf("another payload gets %s", show(result))
		}
	}
}
