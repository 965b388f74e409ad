package client

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheRolesOfAFinishedHistoryAlternate(t *testing.T) {
	t.Parallel()
	var history []ChatMessage
	// A word is a message: >request, <output or ?question.
	for i, call := range []struct {
		status TaskStatus
		words  string
	}{
		{TaskCompleted, ">a <A"},
		{TaskFailed, ">failed <half"},
		{TaskCompleted, ">silent"},
		{TaskWaitingInput, ">open <half ?sure"},
		{TaskCompleted, ">b <B ?sure >yes"},
		{TaskRunning, ">current ?which"},
	} {
		for word := range strings.FieldsSeq(call.words) {
			m := ChatMessage{CallID: fmt.Sprint(i), Status: call.status, Role: RoleAgent, Text: word[1:], Question: word[0] == '?'}
			if word[0] == '>' {
				m.Role = RoleCaller
			}
			history = append(history, m)
		}
	}
	got := ""
	for _, m := range finished(history, "5") {
		got += fmt.Sprintf("%s:%s|", m.Role, m.Text)
	}
	if want := "caller:a|agent:A|caller:b|agent:B\n\nsure|caller:current|agent:which|"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
