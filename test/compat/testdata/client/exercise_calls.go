package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

// serve answers calls until the client ends.
func (p *peer) serve(handler client.CallHandler) *peer {
	go p.Serve(ctx, handler)
	return p
}

// expectAnswer reads an answer until it ends or asks.
func expectAnswer(a *client.Answer, text string, code client.Code, message string) {
	got, err := a.Text(ctx)
	equal("answer", []any{got, client.CodeOf(err)}, []any{text, code})
	if e, ok := errors.AsType[*client.Error](err); ok {
		equal("question or reason", e.Message, message)
	}
}

func transcript(messages []client.ChatMessage) string {
	var lines []string
	for _, m := range messages {
		lines = append(lines, fmt.Sprintf("%s: %s", m.Role, m.Text))
	}
	return strings.Join(lines, "; ")
}

// calls checks streaming, questions, retries, cancellation and conversations.
func calls() {
	read, cancelled := make(chan struct{}), make(chan struct{})
	w := worker("x-calls", client.Options{Card: &client.Card{Description: "Follows a script."}}).serve(func(ctx context.Context, call *client.Call) error {
		switch call.Text {
		case "stream":
			fmt.Fprint(call, "first ")
			receive(read)
			fmt.Fprint(call, "second")
			return call.WriteData("table", "application/json", []byte("[1]"))
		case "ask":
			fmt.Fprint(call, "plan;")
			return call.NeedsInput("Which?")
		case "this":
			return call.NeedsInput("Sure?")
		case "yes":
			fmt.Fprint(call, "done")
		case "history":
			fmt.Fprint(call, transcript(must(call.History(ctx))))
		case "retry":
			if fmt.Fprint(call, "attempt ", call.Attempt); call.Attempt == 1 {
				return errors.New("model is down")
			}
		case "hang":
			fmt.Fprint(call, "partial")
			<-ctx.Done()
			close(cancelled)
		}
		return nil
	})
	bob, to := user("bob"), poolAddress("x-calls")

	a := must(bob.Call(ctx, to, "stream", client.WithCallKey("once")))
	var parts []string
	for e, err := range a.Events(ctx) {
		if check(err); e.Text == "first " {
			close(read)
		}
		if e.Kind == client.EventText || e.Kind == client.EventData {
			parts = append(parts, e.Name+string(e.Data))
		}
	}
	equal("streamed parts", parts, []string{"first ", "second", "table[1]"})
	equal("call of a repeated key", must(bob.Call(ctx, to, "stream", client.WithCallKey("once"))).ID, a.ID)
	expectAnswer(must(bob.Attach(ctx, a.ID)), "first second", "", "")

	a = must(bob.Call(ctx, to, "ask", client.InConversation("chat")))
	expectAnswer(a, "plan;", client.CodeNeedsInput, "Which?")
	check(a.Reply(ctx, "this"))
	expectAnswer(a, "plan;", client.CodeNeedsInput, "Sure?")
	check(must(bob.Attach(ctx, a.ID)).Reply(ctx, "yes")) // without having read the question
	expectAnswer(a, "plan;done", "", "")
	equal("code of a reply without a question", client.CodeOf(a.Reply(ctx, "again")), client.CodeInvalidArgument)

	const history = "caller: ask; agent: plan;; agent: Which?; caller: this; agent: Sure?; caller: yes; agent: done"
	expectAnswer(must(bob.Call(ctx, to, "history", client.InConversation("chat"))), history, "", "")
	records, _, err := bob.Conversation(ctx, client.ConversationFilter{ContextID: "chat"})
	check(err)
	equal("conversation", []any{len(records), transcript(records[1].Messages)}, []any{2, history})

	expectAnswer(must(bob.Call(ctx, to, "retry")), "attempt 1", client.CodeCallFailed, "model is down")
	expectAnswer(must(bob.Call(ctx, to, "retry", client.WithCallAttempts(2))), "attempt 2", "", "")

	a = must(bob.Call(ctx, to, "hang"))
	awaitText(a)
	check(a.Cancel(ctx))
	receive(cancelled)
	_, err = a.Text(ctx)
	equal("code of a cancelled call", client.CodeOf(err), client.CodeCallCancelled)
	check(bob.Close(ctx))
	check(w.Close(ctx))
}

// awaitText reads an answer up to its next text.
func awaitText(a *client.Answer) {
	for e, err := range a.Events(ctx) {
		if check(err); e.Text != "" {
			return
		}
	}
}

// httpCalls checks both sides of the HTTP proxy.
func httpCalls(sender *peer) {
	target := agent("x-http", client.Options{HTTPHandler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(http.StatusCreated)
		fmt.Fprintf(w, "%s %s %s %s", r.Header.Get(client.HTTPCallerHeader), r.Method, r.URL.RequestURI(), must(io.ReadAll(r.Body)))
	})})
	proxied := &http.Client{Transport: sender.HTTPTransport(target.Address())}
	response := must(proxied.Post("http://target/find?q=1", "text/plain", strings.NewReader("body")))
	equal("response", []any{response.StatusCode, string(must(io.ReadAll(response.Body)))}, []any{http.StatusCreated, sender.Address() + " POST /find?q=1 body"})
	check(response.Body.Close())
	check(target.Close(ctx))
}
