//go:build integration

package conformance

func keys(w *world) {
	a, b := w.connect(w.agent("a")), w.connect(w.agent("b")) // they share an implementation
	a.want("get", Frame{Key: "k/1"}, Frame{})
	a.do("put", Frame{Key: "k/1", Text: "öne"})
	a.reject("put", Frame{Key: "k/1", Text: "private", User: "alice"}, "ERR_INVALID_ARGUMENT") // all users share the default scope
	b.want("get", Frame{Key: "k/1"}, Frame{Text: "öne"})
	b.want("putIfAbsent", Frame{Key: "k/1", Text: "other"}, Frame{})
	b.want("putIfAbsent", Frame{Key: "k/2", Text: "two"}, Frame{Applied: true})
	a.want("swap", Frame{Key: "k/2", Old: "three", Text: "four"}, Frame{})
	a.want("swap", Frame{Key: "k/2", Old: "two", Text: "three"}, Frame{Applied: true})
	a.want("add", Frame{Key: "count", Number: 5}, Frame{Number: 5})
	b.want("add", Frame{Key: "count", Number: -7}, Frame{Number: -2})
	a.want("list", Frame{Key: "k/"}, Frame{Texts: []string{"k/1=öne", "k/2=three"}})
	a.do("delete", Frame{Key: "k/1"})
	b.want("list", Frame{Key: "k/"}, Frame{Texts: []string{"k/2=three"}})

	// The SDK retries a read whose response is lost, but not a write.
	a.loseResponses()
	write, read := a.submit("add", Frame{Key: "count", Number: 3}), a.submit("get", Frame{Key: "k/2"})
	waits.Await(w.T, "the write", func() bool { return b.do("get", Frame{Key: "count"}).Text == "1" })
	a.reconnect()
	equal(w.T, "the error of the write", a.wait(write).Code, "CLIENT_UNKNOWN_OUTCOME")
	equal(w.T, "the read", a.wait(read), Frame{Text: "three"})
	a.want("get", Frame{Key: "count"}, Frame{Text: "1"})
}

func checkpoints(w *world) {
	old := w.connect(w.agent("a"))
	old.do("saveCheckpoint", Frame{Key: "step/1", Text: "stäte"})
	old.do("saveCheckpoint", Frame{Key: "step/2"})
	old.do("close", Frame{})

	next := w.connect(w.agent("a"))
	next.want("listCheckpoints", Frame{Key: "step/"}, Frame{Texts: []string{"step/1", "step/2"}})
	next.want("loadCheckpoint", Frame{Key: "step/1"}, Frame{Text: "stäte", Applied: true})
	next.want("loadCheckpoint", Frame{Key: "step/2"}, Frame{Applied: true})
	next.do("deleteCheckpoint", Frame{Key: "step/2"})
	next.want("loadCheckpoint", Frame{Key: "step/2"}, Frame{})
	w.connect(w.agent("b")).want("loadCheckpoint", Frame{Key: "step/1"}, Frame{})
}
