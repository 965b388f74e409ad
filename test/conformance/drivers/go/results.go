package main

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/client"
)

// setResult gives a task of the type echo or noJSON its result, and reports whether it has one of these types. It
// ignores the error, which the task's creator gets too.
func setResult(task *client.TaskRun) bool {
	value, known := map[string]any{"echo": json.RawMessage(task.Payload), "noJSON": func() {}}[task.Type]
	if known {
		_ = task.SetResult(value)
	}
	return known
}

func endsOf(tasks []*client.TaskInfo, err error) (frame, error) {
	var ends []string
	for _, task := range tasks {
		result, dropped := task.Result()
		ends = append(ends, string(task.Status)+" "+string(result)+string(client.CodeOf(dropped)))
	}
	return frame{Texts: ends}, err
}
