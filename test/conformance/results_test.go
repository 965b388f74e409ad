//go:build integration

package conformance

import (
	"encoding/json"
	"fmt"
	"strings"
)

func taskResults(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	create := func(kind, payload string) string {
		return creator.do("createTask", Frame{To: worker.address, Kind: kind, Text: payload}).Task
	}
	empty, run := runTask(creator, worker, Frame{})
	worker.finish(run)
	failed, run := runTask(creator, worker, Frame{})
	worker.do("failTask", Frame{Handle: run.Handle, Reason: "no such film"})
	worker.finish(run)
	const object = `{"sum":[1,"é<"]}`
	largest := `"` + strings.Repeat("<", 256<<10-2) + `"`
	creator.want("waitTasks", Frame{Texts: []string{
		create("echo", object), create("echo", "0"), create("echo", largest), create("echo", `"x`+largest[1:]), create("noJSON", ""), empty.Task, failed.Task,
	}}, Frame{Texts: []string{
		"completed " + object, "completed 0", "completed " + largest, "completed ERR_PAYLOAD_TOO_LARGE", "completed ERR_INVALID_ARGUMENT", "completed ", "failed ",
	}})

	creator.do("createTask", Frame{To: worker.address, Kind: "echo", Text: object, Key: "order-7", Notify: true})
	var end map[string]json.RawMessage
	must(w.T, json.Unmarshal([]byte(creator.next("message").Text), &end))
	equal(w.T, "the message about the end", string(end["key"])+" "+string(end["result"]), `"order-7" `+object)
}

func resultsByHand(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	task := creator.do("createTask", Frame{To: worker.address})
	worker.next("assigned")
	worker.do("claimTask", task)
	worker.reject("completeTask", Frame{Task: task.Task, Text: `"` + strings.Repeat("x", 256<<10) + `"`}, "ERR_PAYLOAD_TOO_LARGE")
	creator.want("getTask", task, Frame{Status: "running", Attempt: 1})
	worker.do("completeTask", Frame{Task: task.Task, Text: "[7]", Attempt: 1})
	creator.want("waitTask", task, Frame{Texts: []string{"completed [7]"}})
	creator.want("listResults", Frame{}, Frame{Texts: []string{"completed ERR_INVALID_ARGUMENT"}})
}

func waitingForTasks(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	held, run := runTask(creator, worker, Frame{})
	ids, want := []string{held.Task}, []string{"completed "}
	for n := range 20 {
		ids = append(ids, creator.do("createTask", Frame{To: worker.address, Kind: "echo", Text: fmt.Sprint(n)}).Task)
		want = append(want, fmt.Sprint("completed ", n))
	}
	creator.want("waitTasks", Frame{}, Frame{})
	creator.reject("waitTasks", Frame{Texts: []string{held.Task, "unknown"}}, "ERR_NOT_FOUND")

	waiting := creator.submit("waitTasks", Frame{Texts: ids})
	creator.want("getTask", held, Frame{Status: "running", Attempt: 1})
	creator.offline()
	worker.finish(run)
	worker.want("waitTask", held, Frame{Texts: want[:1]}) // a worker gets no notice of its own completion
	creator.online()
	equal(w.T, "the ends", creator.check("waitTasks", creator.wait(waiting)).Texts, want)
}
