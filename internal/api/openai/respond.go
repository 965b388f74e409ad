package openai

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// response is a whole completion, or one chunk of a stream.
type response struct {
	ID      string   `json:"id"`
	Object  string   `json:"object"`
	Created int64    `json:"created"`
	Model   string   `json:"model"`
	Choices []choice `json:"choices"`
	Usage   *usage   `json:"usage,omitempty"`
}

type choice struct {
	Index        int      `json:"index"`
	Message      *message `json:"message,omitempty"`
	Delta        *delta   `json:"delta,omitempty"`
	FinishReason *string  `json:"finish_reason"`
}

type message struct {
	Role      string `json:"role"`
	Content   string `json:"content"`
	Reasoning string `json:"reasoning_content,omitempty"`
}

type usage struct {
	PromptTokens     int64 `json:"prompt_tokens"`
	CompletionTokens int64 `json:"completion_tokens"`
	TotalTokens      int64 `json:"total_tokens"`
}

func usageOf(u transcript.Usage) *usage {
	return &usage{PromptTokens: u.InputTokens, CompletionTokens: u.OutputTokens, TotalTokens: u.InputTokens + u.OutputTokens}
}

// complete answers a request for a completion. It returns an error only if it has not responded.
func complete(w http.ResponseWriter, r *http.Request) error {
	c, err := begin(r)
	if err != nil {
		return err
	}
	c.caller.Release()
	w.Header().Set(callHeader, c.callID)
	if c.stream {
		c.respondInChunks(r.Context(), w, failureType(r))
	} else {
		c.respondWhole(r.Context(), w, failureStatus(r))
	}
	return nil
}

// emptyResponse has an id that differs for each completion of a call, because clients store messages by it.
func (c *completion) emptyResponse(object string) response {
	return response{ID: fmt.Sprintf("chatcmpl-%s-%d", c.callID, c.after), Object: object, Created: c.caller.Now().Unix(), Model: c.model}
}

// failureStatus returns a status after which the client does not repeat its request, which could run the agent again.
// All clients repeat it after a 5xx, and LangChain.js also after 424. Before its version 1, LangChain.js sends only
// the headers of OpenAI's JavaScript SDK.
func failureStatus(r *http.Request) int {
	if r.Header.Get("X-Stainless-Lang") == "js" || strings.Contains(r.UserAgent(), "OpenAI/JS") || strings.Contains(r.UserAgent(), "langchainjs") {
		return http.StatusBadRequest
	}
	return http.StatusFailedDependency
}

// failureType does the same for a stream. It returns the type of its error, or "" for the error's own. The AI SDK
// derives a status from the type of an error that precedes all output, and takes an unknown one for 500.
func failureType(r *http.Request) string {
	if strings.Contains(r.UserAgent(), "ai-sdk/") {
		return invalidRequest
	}
	return ""
}

// interruption returns the error of a response that ends before its call does.
func (c *completion) interruption(cause *wireerr.Error) failure {
	f := failureOf(cause)
	if cause.Retryable && !c.repeatable {
		f.Error.Message = fmt.Sprintf("%s; the call %s continues, so the same request would run the agent again", strings.TrimSuffix(cause.Message, "; retry"), c.callID)
	}
	return f
}

// respondWhole reports each error with errorStatus.
func (c *completion) respondWhole(ctx context.Context, w http.ResponseWriter, errorStatus int) {
	call, status, err := c.awaitSettled(ctx)
	if err != nil {
		cause := wireerr.From(err)
		w.Header().Set(shouldRetryHeader, strconv.FormatBool(cause.Retryable && c.repeatable))
		httpapi.SetRetryAfter(w.Header(), cause.RetryAfter)
		httpapi.WriteJSON(w, errorStatus, c.interruption(cause))
		return
	}
	var content, reasoning strings.Builder
	a := &answer{completion: c, send: func(d delta) {
		content.WriteString(d.Content)
		reasoning.WriteString(d.Reasoning)
	}}
	a.addCall(call)
	failed := a.finish(status)
	if failed != nil {
		httpapi.WriteJSON(w, errorStatus, failed)
		return
	}
	whole := c.emptyResponse("chat.completion")
	whole.Choices = []choice{{Message: &message{Role: "assistant", Content: c.results + content.String(), Reasoning: c.warning + reasoning.String()}, FinishReason: new("stop")}}
	whole.Usage = usageOf(a.usage)
	httpapi.WriteJSON(w, http.StatusOK, whole)
}

// awaitSettled returns the call when it has ended or asks, with the status event that says so.
func (c *completion) awaitSettled(ctx context.Context) (*httpapi.Call, *aetherv1.StoredEvent, error) {
	for {
		call, err := c.await(ctx)
		if err != nil {
			return nil, nil, err
		}
		if call.Settled() {
			return call, statusOf(call), nil
		}
		if c.background { // it has waited, although it may have woken before the read
			return call, c.backgroundWait(aetherv1.TaskStatus_TASK_STATUS_HIBERNATED, call.LastSeq), nil
		}
		c.caller.Release() // another client has replied before the read
	}
}

// await reads the call after it has ended, asked, or begun to wait in the background.
func (c *completion) await(ctx context.Context) (*httpapi.Call, error) {
	if !c.background {
		const noLimit = 0
		return c.caller.Wait(ctx, c.callID, noLimit)
	}
	if _, err := c.follow(ctx, &answer{completion: c, send: func(delta) {}}); err != nil {
		return nil, err
	}
	return c.caller.Read(ctx, c.callID)
}

// statusOf returns the event with which a settled call has ended or asks.
func statusOf(call *httpapi.Call) *aetherv1.StoredEvent {
	return cmp.Or(call.Question(), &aetherv1.StoredEvent{Status: taskwire.Status(call.Task.State), Data: []byte(call.Task.Reason)})
}

// respondInChunks never ends quietly, because clients would take half an answer for a whole one.
func (c *completion) respondInChunks(ctx context.Context, w http.ResponseWriter, errorType string) {
	stream := httpapi.NewEventStream(w)
	defer stream.Close()
	fail := func(f failure) {
		f.Error.Type = cmp.Or(errorType, f.Error.Type)
		stream.Send("", "", f)
	}
	chunk := c.emptyResponse("chat.completion.chunk")
	sendChunk := func(choices []choice) {
		chunk.Choices = choices
		stream.Send("", "", chunk)
	}
	a := &answer{completion: c, send: func(d delta) {
		if d != (delta{}) {
			sendChunk([]choice{{Delta: &d}})
		}
	}}
	a.send(delta{Role: "assistant", Content: c.results, Reasoning: c.warning})
	status, err := c.follow(ctx, a)
	if err != nil {
		fail(c.interruption(wireerr.From(err)))
		c.stopAfterHangUp(ctx)
		return
	}
	failed := a.finish(status)
	if failed != nil {
		fail(*failed)
		return
	}
	sendChunk([]choice{{Delta: &delta{}, FinishReason: new("stop")}})
	if c.includeUsage {
		chunk.Usage = usageOf(a.usage)
		sendChunk([]choice{})
	}
	stream.SendText("data: [DONE]\n\n")
}

// keptCopies is how often an answer holds the output that it has passed on, with its room for growth.
const keptCopies = 2

// follow gives the call's output to an answer, and returns the status with which the call has ended or asks.
func (c *completion) follow(ctx context.Context, a *answer) (status *aetherv1.StoredEvent, err error) {
	from := &aetherv1.LivePosition{Seq: c.after}
	if !c.caused { // the stored events may include withdrawn text, which the folded ones lack
		call, err := c.caller.Read(ctx, c.callID)
		if err != nil {
			return nil, err
		}
		a.addCall(call)
		from.Seq = call.LastSeq
		if wait := c.backgroundWait(taskwire.Status(call.Task.State), call.LastSeq); wait != nil {
			return wait, nil
		}
	}
	var sinceReset, charged int64
	for update, err := range c.caller.Stream(ctx, c.callID, from) {
		if update.Event.GetKind() == aetherv1.StoredEvent_KIND_RESET {
			sinceReset = 0
		}
		sinceReset += keptCopies * int64(len(update.Event.GetData()))
		if err == nil && sinceReset > charged {
			err, charged = httpapi.Hold(ctx, sinceReset-charged), sinceReset
		}
		if err != nil {
			return nil, err
		}
		if update.QueueReason != "" {
			a.send(delta{Reasoning: "The request is queued: " + update.QueueReason + ".\n"})
		}
		a.add(update.Event, update.Links)
		status = update.Event
		if wait := c.backgroundWait(status.GetStatus(), status.GetSeq()); wait != nil {
			return wait, nil
		}
	}
	return status, nil
}

// stopAfterHangUp cancels the call if its client has closed the stream, which is the protocol's only Stop.
func (c *completion) stopAfterHangUp(ctx context.Context) {
	if !c.caused || ctx.Err() == nil || c.caller.Dismissed() {
		return
	}
	call, err := c.caller.Outline(ctx, c.callID)
	if err == nil && !call.Settled() {
		const reason = "the call has ended as cancelled, because its client closed the stream or lost the connection"
		_ = c.caller.CancelWithReason(ctx, c.callID, reason) // the client has left, and cannot get an error
	}
}
