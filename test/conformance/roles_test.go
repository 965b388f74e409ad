//go:build integration

package conformance

func handlersSeeRoles(w *world) {
	agent := w.connect(withTaskHandler(w.agent("b"))).serve()
	for window, roles := range map[string][]string{"strong": {"hr", "All Staff"}, "weak": nil} {
		options := w.user("ann", window)
		options.Roles = roles
		ann := w.connect(options)
		for op, event := range map[string]string{"send": "message", "call": "call", "createTask": "task"} {
			ann.do(op, Frame{To: agent.address, Text: "hold"})
			run := agent.next(event)
			equal(w.T, "the roles of a "+event, Frame{Roles: run.Roles}, Frame{Roles: roles})
			agent.finish(run)
		}
	}
}
