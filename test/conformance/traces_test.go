//go:build integration

package conformance

// The gateways have no tracer, so they pass a trace context on unchanged.
func handlersContinueTraces(w *world) {
	const traced = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"
	sender, agent := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b"))).serve()
	for _, hops := range []string{"send,", "createTask,call,send,"} {
		for _, c := range [][2]string{{traced, traced}, {"", ""}, {traced, traced}, {"malformed", ""}} {
			sender.do("send", Frame{To: agent.address, Text: "relay:" + hops, Metadata: map[string]string{"traceparent": c[0]}})
			equal(w.T, "the trace of "+show(c[0])+" after "+hops, agent.next("message").Metadata["traceparent"], c[1])
		}
	}
}
