package openai

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The headers of a request and of its response.
const (
	conversationHeader = "Aether-Conversation"
	messageHeader      = "Aether-Message-Id"
	answerHeader       = "Aether-Answer-Id"
	parentHeader       = "Aether-Parent-Id"
	sideHeader         = "Aether-Side-Request"
	backgroundHeader   = "Aether-Background"
	callHeader         = "Aether-Call-Id"
	// OpenAI's SDKs send retryCountHeader, and obey shouldRetryHeader.
	retryCountHeader  = "X-Stainless-Retry-Count"
	shouldRetryHeader = "X-Should-Retry"
)

// requestBody has the members that concern an agent. The others configure a model, and have no effect.
type requestBody struct {
	Model    string `json:"model"`
	Messages []struct {
		Role    string          `json:"role"`
		Content json.RawMessage `json:"content"`
	} `json:"messages"`
	N             *int `json:"n"`
	Stream        bool `json:"stream"`
	StreamOptions struct {
		IncludeUsage bool `json:"include_usage"`
	} `json:"stream_options"`
	endUserMembers
}

// format is what a request says about its response.
type format struct {
	model                string
	stream, includeUsage bool
	// background ends the response when its call waits without a worker, as for a payment.
	background bool
}

// request is a valid request for a completion.
type request struct {
	format
	to address.Address
	// text and files are the last message, and history has those before it.
	text    string
	files   []httpapi.File
	history []conversation.Exchange
	// marker ends the last answer, unless a tool's message follows that. It may be nil.
	marker *marker
	// unanswered are the user's messages between that answer and the last message, which got an error or were stopped.
	unanswered []string
	// markers end the assistant's last message, unless hasFooter reports that other text follows them.
	markers   []*marker
	hasFooter bool

	contextID string
	// key is the call's idempotency key, and label identifies its place in the chat. Both may be empty.
	key, label string
	// digest identifies the body. isRetry reports that the client has sent it before.
	digest  string
	isRetry bool
}

func parseRequest(r *http.Request, caller *httpapi.Caller) (*request, error) {
	var body requestBody
	encoded, err := httpapi.ReadJSON(r, &body)
	switch {
	case err != nil:
		return nil, err
	case r.Header.Get(sideHeader) != "":
		return nil, wireerr.InvalidField(sideHeader, "an agent does not write titles, tags or follow-ups; choose another model for these tasks")
	case body.N != nil && *body.N != 1:
		return nil, wireerr.InvalidField("n", "an agent gives one answer")
	case len(body.Messages) == 0 || body.Messages[len(body.Messages)-1].Role != "user":
		return nil, wireerr.InvalidField("messages", "the last message must have the role user")
	}
	q := &request{
		format: format{model: body.Model, stream: body.Stream, includeUsage: body.StreamOptions.IncludeUsage},
		digest: fmt.Sprintf("%x", sha256.Sum256(encoded)),
	}
	if err := checkIDs(r.Header); err != nil {
		return nil, err
	}
	err = actForEndUser(r.Context(), caller, &body.endUserMembers, r.Header.Get(conversationHeader))
	if err != nil {
		return nil, err
	}
	q.to, err = caller.Target("model", body.Model)
	if err != nil {
		return nil, err
	}
	q.background, err = strconv.ParseBool(cmp.Or(r.Header.Get(backgroundHeader), "false"))
	if err != nil {
		return nil, wireerr.InvalidField(backgroundHeader, "it must be true or false")
	}
	q.readHeaders(r.Header, body.beginsChat())
	return q, cmp.Or(httpapi.CheckKey(r.Header.Values(httpapi.KeyHeader)), q.readMessages(&body))
}

func checkIDs(h http.Header) error {
	for _, name := range []string{httpapi.EndUserHeader, conversationHeader, httpapi.KeyHeader, messageHeader, answerHeader, parentHeader} {
		if err := checkID(name, h.Get(name)); err != nil {
			return err
		}
	}
	return nil
}

// checkID also rejects a placeholder that a chat product has not filled in, which all its users would share.
func checkID(field, id string) error {
	if strings.HasPrefix(id, "{{") && strings.HasSuffix(id, "}}") {
		return wireerr.InvalidField(field, "the client has not replaced the placeholder %.64q", id)
	}
	return httpapi.CheckName(field, id)
}

// beginsChat reports whether no answer precedes the last message.
func (b *requestBody) beginsChat() bool {
	for _, m := range b.Messages {
		if m.Role == "assistant" {
			return false
		}
	}
	return true
}

func (q *request) readHeaders(h http.Header, beginsChat bool) {
	retries, _ := strconv.Atoi(h.Get(retryCountHeader)) // other clients omit it
	q.contextID, q.key, q.isRetry = h.Get(conversationHeader), h.Get(httpapi.KeyHeader), retries > 0
	if h.Get(messageHeader) == "" {
		return
	}
	// A chat product can send one message to several models.
	message := httpapi.Digest(q.to.String(), q.contextID, h.Get(messageHeader))
	q.key, q.label = cmp.Or(q.key, "openai:"+httpapi.Digest(message, h.Get(answerHeader))), message

	// An edited message has a new id, and the same parent. The parent of a first message is empty.
	parents := h.Values(parentHeader)
	if len(parents) > 0 && (parents[0] != "" || beginsChat) {
		q.label = httpapi.Digest(q.to.String(), q.contextID, parentHeader, parents[0])
	}
}

func (q *request) readMessages(body *requestBody) error {
	for i, m := range body.Messages {
		field := fmt.Sprintf("messages[%d]", i)
		parts, err := partsOf(field+".content", m.Content)
		if err != nil {
			return err
		}
		if i == len(body.Messages)-1 {
			return q.readLast(field+".content", parts)
		}
		text := earlierText(parts)
		switch m.Role {
		case "assistant":
			if strings.TrimSpace(text) != "" { // a chat product keeps an empty answer after an error
				q.markers, q.unanswered = markersAtEnd(text), nil
				q.marker = cmp.Or(q.markers...)
				q.hasFooter = q.marker == nil
				if q.hasFooter {
					q.markers = markersAtEnd(throughLastMarker(text))
				}
			}
			q.addAnswer(withoutMarkers(withoutWithdrawn(text)))
		case "user", "system", "developer": // all are the caller's words
			if m.Role == "user" {
				q.unanswered = append(q.unanswered, text)
			}
			q.history = append(q.history, conversation.Exchange{Request: withoutMarkers(text)})
		case "tool", "function":
			q.marker = nil
		default:
			return wireerr.InvalidField(field+".role", "%.32q is unknown", m.Role)
		}
	}
	return nil
}

// omissionWarning is empty unless the user has written different messages since the last answer. The gateway
// cannot pass the earlier ones on, because the user may have sent and stopped them.
func (q *request) omissionWarning() string {
	if !slices.ContainsFunc(q.unanswered, func(text string) bool { return text != q.text }) {
		return ""
	}
	return "Several of your messages have no answer, and this request passes only the last one to the agent. To send several texts at once, put them into one message.\n\n"
}

func (q *request) addAnswer(text string) {
	if last := len(q.history) - 1; last >= 0 && q.history[last].Answer == "" {
		q.history[last].Answer = text
	} else if text != "" {
		q.history = append(q.history, conversation.Exchange{Answer: text})
	}
}

func (q *request) readLast(field string, parts []contentPart) error {
	if len(parts) == 0 {
		return wireerr.InvalidField(field, "it is required")
	}
	var texts []string
	for i := range parts {
		p := &parts[i]
		if p.Type == "text" {
			texts = append(texts, p.Text)
			continue
		}
		attached, err := p.attachment(fmt.Sprintf("%s[%d]", field, i))
		if err != nil {
			return err
		}
		q.files = append(q.files, attached)
	}
	q.text = withoutMarkers(strings.Join(texts, "\n"))
	return nil
}
