//go:build integration || race

package a2ajoin_test

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// askingServer starts a server whose task asks "Refund?", with the further parts that the result points to.
func askingServer(t *testing.T, parts string) (*fixture, *client.Answer, *atomic.Value) {
	t.Helper()
	var current atomic.Value
	current.Store(parts)
	f := scripted(t, func(method string, _ []byte) []string {
		message := fmt.Sprintf(`{"messageId":"m","role":"ROLE_AGENT","parts":[{"text":"Refund?"}%s]}`, current.Load())
		task := `{"id":"1","contextId":"1","status":{"state":"TASK_STATE_INPUT_REQUIRED","message":` + message + `}}`
		if method == "GetTask" {
			return []string{`"result":` + task}
		}
		return []string{`{"task":` + task + `}`}
	})
	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	return f, a2atest.Must(user.Call(f.Ctx, "ag::shop::billing::1", "go"))(t), &current
}

// questionOf returns the text and the data of a call's open question.
func questionOf(f *fixture, answer *client.Answer) string {
	_, err := answer.Text(f.Ctx)
	if e, ok := errors.AsType[*client.Error](err); ok && e.Question != nil {
		return e.Question.Text + string(e.Question.Data)
	}
	return fmt.Sprint(err)
}

func TestAQuestionKeepsItsData(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ parts, want string }{
		"none":      {``, `Refund?`},
		"one part":  {`,{"data":{"amount":40}}`, `Refund?{"amount":40}`},
		"two parts": {`,{"data":{"amount":40}},{"data":{"order":7}}`, `Refund?[{"amount":40},{"order":7}]`},
		"too large": {`,{"data":{"note":"` + strings.Repeat("x", 257<<10) + `"}}`, `Refund?`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, answer, _ := askingServer(t, c.parts)
			if got := questionOf(f, answer); got != c.want {
				t.Errorf("the question is %.100s, want %s", got, c.want)
			}
		})
	}
}

func TestAChangeOfTheDataAsksAgain(t *testing.T) {
	t.Parallel()
	f, answer, parts := askingServer(t, `,{"data":{"amount":40}}`)
	questionOf(f, answer)
	parts.Store(`,{"data":{"amount":400}}`)
	testwait.Eventually(t, "the new question", func() bool { return questionOf(f, answer) == `Refund?{"amount":400}` })
}
