//go:build integration

package packages

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// startModel stands in for the model of docs/guide/model.md, and returns its address. It answers a chat's nth question
// with the title of the nth import in the system prompt, so the answer is right only if the prompt has the customer's
// account and the chat's history.
func startModel(t *testing.T) string {
	routes := http.NewServeMux()
	routes.HandleFunc("POST /v1/chat/completions", func(w http.ResponseWriter, r *http.Request) {
		title, err := titleAskedFor(r)
		if err != nil {
			t.Error(err)
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		for _, text := range []string{"", "That was ", title, "."} {
			fmt.Fprintf(w, `data: {"choices": [{"delta": {"content": %q}}], "usage": null}`+"\n\n", text)
		}
		fmt.Fprint(w, `data: {"choices": [], "usage": {"prompt_tokens": 100, "completion_tokens": 4}}`+"\n\ndata: [DONE]\n\n")
	})
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func titleAskedFor(r *http.Request) (string, error) {
	var prompt struct {
		Messages []struct{ Role, Content string }
	}
	if err := json.NewDecoder(r.Body).Decode(&prompt); err != nil {
		return "", err
	}
	var roles []string
	for _, message := range prompt.Messages {
		roles = append(roles, message.Role)
	}
	earlier := strings.Count(strings.Join(roles, " "), "assistant")
	if want := "system " + strings.Repeat("user assistant ", earlier) + "user"; strings.Join(roles, " ") != want {
		return "", fmt.Errorf("the prompt has the roles %q, want %q", roles, want)
	}
	var account struct{ Labels []struct{ Title string } }
	_, facts, _ := strings.Cut(prompt.Messages[0].Content, "\n")
	if err := json.Unmarshal([]byte(facts), &account); err != nil {
		return "", err
	}
	if len(account.Labels) <= earlier {
		return "", fmt.Errorf("the account has too few imports: %s", facts)
	}
	return account.Labels[earlier].Title, nil
}
