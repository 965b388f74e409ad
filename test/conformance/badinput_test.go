//go:build integration

package conformance

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const (
	invalidArgument = "ERR_INVALID_ARGUMENT"
	payloadTooLarge = "ERR_PAYLOAD_TOO_LARGE"
)

func badArguments(w *world) {
	p, to := w.connect(w.agent("a")), w.agent("b").Identity
	const huge = 5 << 20 // more than a gRPC frame
	for _, op := range []string{"send", "call", "createTask"} {
		p.reject(op, Frame{To: to, Text: "x", Repeat: huge}, payloadTooLarge)
		p.reject(op, Frame{To: to, Key: "caf" + Invalid}, invalidArgument)
	}
	for _, op := range []string{"send", "call"} {
		p.reject(op, Frame{To: "ag::other::agent::b"}, "ERR_PERMISSION_DENIED")
	}
	for _, op := range []string{"put", "saveCheckpoint"} {
		p.reject(op, Frame{Key: "k", Text: "x", Repeat: huge}, payloadTooLarge)
		p.reject(op, Frame{Key: "caf" + Invalid}, invalidArgument)
	}
	p.reject("send", Frame{To: "nonsense"}, "ERR_INVALID_TOPIC")
	p.reject("call", Frame{To: to, Text: "caf" + Invalid}, invalidArgument)
	p.reject("call", Frame{To: w.user("ann", "tab").Identity}, invalidArgument)
	p.reject("attach", Frame{Task: "none"}, "ERR_NOT_FOUND")
	p.reject("report", Frame{Completion: 2}, invalidArgument)
	p.reject("setFilter", Frame{Kind: "ga", Texts: []string{"a.#.b"}}, "ERR_INVALID_FILTER")

	p.do("send", Frame{To: p.address, Text: "still here"})
	p.wantMessages("still here")
	p.wantUnbrokenSession()
}

func badOutput(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	begin := func() (call Frame, handle int) {
		return caller.do("call", Frame{To: agent.address}), agent.next("call").Handle
	}

	large := strings.Repeat("€", 400_000) // more than one event, whose limit falls inside a character
	call, handle := begin()
	agent.do("write", Frame{Handle: handle, Text: "a€𝄞", Units: 100})
	agent.reject("write", Frame{Handle: handle, Text: "b" + Invalid + "c"}, invalidArgument)
	agent.reject("writeJSON", Frame{Handle: handle, Data: `"` + large + `"`}, payloadTooLarge)
	agent.answer(Frame{Handle: handle}, large)
	caller.want("read", call, Frame{Text: "a€𝄞" + large})

	call, handle = begin()
	agent.do("write", Frame{Handle: handle, Text: "𝄞", Units: 1})
	agent.finish(Frame{Handle: handle})
	caller.wantFailure(call, "CLIENT_CALL_FAILED", "ends inside")

	// The gateway rejects the output beyond 16 MiB, and the SDK then cancels the handler.
	call, handle = begin()
	write, result := Frame{Handle: handle, Text: "x", Repeat: 1 << 20}, Frame{}
	for n := 0; result.Code == "" && n < 32; n++ {
		result = agent.wait(agent.submit("write", write))
	}
	equal(w.T, "the error of the write", result.Code, "ERR_OUTPUT_TOO_LARGE")
	equal(w.T, "the cancelled handler", agent.next("cancelled").Handle, handle)
	waits.Await(w.T, "the call to fail", func() bool { return strings.Contains(caller.do("getTask", call).Reason, "ERR_OUTPUT_TOO_LARGE") })
	if testtier.Long() {
		caller.wantFailure(call, "CLIENT_CALL_FAILED", "ERR_OUTPUT_TOO_LARGE")
	}
	agent.wantUnbrokenSession()
	caller.wantUnbrokenSession()
}

func lateOutput(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	call := caller.do("call", Frame{To: agent.address})
	run := agent.next("call")
	agent.offline()
	caller.do("cancelCall", call)
	agent.do("write", Frame{Handle: run.Handle, Text: "late"}) // the SDK cannot know yet
	agent.online()
	equal(w.T, "the cancelled handler", agent.next("cancelled").Handle, run.Handle)
	agent.reject("write", Frame{Handle: run.Handle, Text: "later"}, "ERR_TURN_ENDED")
	caller.wantFailure(call, "CLIENT_CALL_CANCELLED", "")
	equal(w.T, "the output", caller.text(), "")

	call = caller.do("call", Frame{To: agent.address})
	agent.answer(agent.next("call"), "next")
	caller.want("read", call, Frame{Text: "next"})
	equal(w.T, "the lost sessions", len(agent.all("disconnected")), 1)
}
