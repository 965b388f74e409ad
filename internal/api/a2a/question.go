package a2a

import (
	"fmt"
	"strconv"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The metadata keys of a question's id and token, in a task or update that asks and in the reply.
const (
	questionKey = "aether.question"
	tokenKey    = "aether.question_token" //nolint:gosec // the name of a key
)

// nameQuestion puts the id and the token of a question into the metadata of a task or an update.
func nameQuestion(to a2a.Event, question *aetherv1.StoredEvent) {
	to.SetMeta(questionKey, question.GetSeq())
	if token := question.GetQuestionToken(); token != "" {
		to.SetMeta(tokenKey, token)
	}
}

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

// takeToken is takeQuestion for the question's token.
func takeToken(r *a2a.SendMessageRequest) (string, error) {
	var token string
	for _, metadata := range []map[string]any{r.Metadata, r.Message.Metadata} {
		value, named := metadata[tokenKey]
		if !named {
			continue
		}
		delete(metadata, tokenKey)
		text, _ := value.(string)
		if text == "" || r.Message.TaskID == "" {
			return "", invalid("the metadata %s must be the token of a question of the message's task", tokenKey)
		}
		if token != "" && text != token {
			return "", invalid("the metadata %s differs between the request and its message", tokenKey)
		}
		token = text
	}
	return token, nil
}
