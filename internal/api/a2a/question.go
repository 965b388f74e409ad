package a2a

import (
	"fmt"
	"strconv"

	"github.com/a2aproject/a2a-go/v2/a2a"
)

// questionKey is the metadata key of a question's id, in a task or update that asks and in the reply.
const questionKey = "aether.question"

// takeQuestion returns the id of the question that a request or its message names, or 0. It removes
// the id, which would name another question at a joined server.
func takeQuestion(r *a2a.SendMessageRequest) (uint64, error) {
	var question uint64
	for _, metadata := range []map[string]any{r.Metadata, r.Message.Metadata} {
		value, named := metadata[questionKey]
		if !named {
			continue
		}
		delete(metadata, questionKey)
		text := fmt.Sprint(value)
		if number, ok := value.(float64); ok {
			text = strconv.FormatFloat(number, 'f', -1, 64)
		}
		id, err := strconv.ParseUint(text, 10, 63)
		if err != nil || id == 0 || r.Message.TaskID == "" {
			return 0, invalid("the metadata %s must be the id of a question of the message's task", questionKey)
		}
		if question != 0 && id != question {
			return 0, invalid("the metadata %s is %d in the request, but %d in its message", questionKey, question, id)
		}
		question = id
	}
	return question, nil
}
