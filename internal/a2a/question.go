package a2a

import (
	"fmt"
	"strconv"

	"github.com/a2aproject/a2a-go/v2/a2a"
)

// questionKey is the metadata key of a question's id, in a task or update that asks and in the reply.
const questionKey = "aether.question"

// takeQuestion returns the id of the question that a message names, or 0. It removes the id, which
// would name another question at a joined server.
func takeQuestion(m *a2a.Message) (uint64, error) {
	value := m.Metadata[questionKey]
	if delete(m.Metadata, questionKey); value == nil {
		return 0, nil
	}
	text := fmt.Sprint(value)
	if number, ok := value.(float64); ok {
		text = strconv.FormatFloat(number, 'f', -1, 64)
	}
	id, err := strconv.ParseUint(text, 10, 63)
	if err != nil || id != 0 && m.TaskID == "" {
		return 0, invalid("the metadata %s must be the id of a question of the message's task", questionKey)
	}
	return id, nil
}
