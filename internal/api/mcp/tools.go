package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxWait is the longest that a tool waits for an agent. Hosts end a request after 30 to 60 s.
const maxWait = 25 * time.Second

// taskType is the type of the tasks that ask creates.
const taskType = "mcp"

const instructions = "These tools reach the agents of one workspace. Find an agent with list_agents and send it a request with ask. " +
	"The work is durable: it continues after a tool has returned, and get_task reads it later."

type askInput struct {
	Agent         string      `json:"agent,omitempty" jsonschema:"The agent's address from list_agents. Required unless task_id is given."`
	Message       string      `json:"message" jsonschema:"The request, or the answer to the agent's question. JSON text for an agent that has an input_schema."`
	Files         []fileInput `json:"files,omitempty" jsonschema:"Attachments, each with data or uri."`
	ContextID     string      `json:"context_id,omitempty" jsonschema:"The context_id of an earlier result, to continue that conversation."`
	TaskID        string      `json:"task_id,omitempty" jsonschema:"The task whose question this message answers."`
	QuestionID    *uint64     `json:"question_id,omitempty" jsonschema:"The question_id of the question that this message answers. Always pass it with task_id."`
	QuestionToken string      `json:"question_token,omitempty" jsonschema:"The question_token of that question. Always pass it with question_id."`
	WaitSeconds   *float64    `json:"wait_seconds,omitempty" jsonschema:"How long to wait for the result: 0 to 25 seconds, by default 25."`
}

type getInput struct {
	TaskID      string   `json:"task_id" jsonschema:"The task_id of an earlier result."`
	WaitSeconds *float64 `json:"wait_seconds,omitempty" jsonschema:"How long to wait for the result: 0 to 25 seconds, by default 25."`
}

type cancelInput struct {
	TaskID string `json:"task_id" jsonschema:"The task_id of an earlier result."`
}

// onlyTools rejects the methods of capabilities that the endpoint does not declare. The library answers them.
func onlyTools(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
		if capability, _, _ := strings.Cut(method, "/"); slices.Contains([]string{"prompts", "resources", "completion", "logging"}, capability) {
			return nil, &jsonrpc.Error{Code: jsonrpc.CodeMethodNotFound, Message: "the endpoint has only tools"}
		}
		return next(ctx, method, req)
	}
}

// newTools returns the stateless server of the four tools. Its requests must have passed the frontend.
func newTools() http.Handler {
	server := sdk.NewServer(&sdk.Implementation{Name: "aether-gateway", Title: "Aether Gateway", Version: version.Version()}, &sdk.ServerOptions{
		Instructions: instructions, Capabilities: &sdk.ServerCapabilities{Tools: &sdk.ToolCapabilities{}},
	})
	reads := &sdk.ToolAnnotations{ReadOnlyHint: true}
	addTool(server, listAgents, &sdk.Tool{
		Name: "list_agents", Title: "List agents", Annotations: reads,
		Description: "List the agents that you can ask, with their addresses, descriptions and skills.",
	})
	addTool(server, ask, &sdk.Tool{
		Name: "ask", Title: "Ask an agent",
		Description: "Send a request to an agent and wait for its answer, for up to 25 seconds. If the agent needs longer, the result has the output so far " +
			"and a task_id for get_task. If the agent asks a question, call ask again with that task_id, the question_id, the question_token and the answer.",
	})
	addTool(server, getTask, &sdk.Tool{
		Name: "get_task", Title: "Get a task", Annotations: reads,
		Description: "Get the state and the whole output of a task that ask has started. Waits for up to 25 seconds while the agent works.",
	})
	addTool(server, cancelTask, &sdk.Tool{
		Name: "cancel_task", Title: "Cancel a task", Annotations: &sdk.ToolAnnotations{IdempotentHint: true},
		Description: "Cancel a task that ask has started, and the work that its agent has delegated. Its output stays readable.",
	})
	server.AddReceivingMiddleware(onlyTools)
	// The frontend checks the host and bounds the body.
	handler := sdk.NewStreamableHTTPHandler(func(*http.Request) *sdk.Server { return server }, &sdk.StreamableHTTPOptions{
		Stateless: true, JSONResponse: true, DisableLocalhostProtection: true, MaxRequestBodyBytes: -1,
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handler.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), requestKey{}, r.Context())))
	})
}

// requestKey holds the context of the HTTP request. The library passes on its values, but not its end.
type requestKey struct{}

// addTool adds a tool that runs for the request's caller, and ends with the request.
func addTool[In, Out any](server *sdk.Server, run func(context.Context, *httpapi.Caller, In) (*sdk.CallToolResult, Out, error), tool *sdk.Tool) {
	sdk.AddTool(server, tool, func(ctx context.Context, _ *sdk.CallToolRequest, in In) (result *sdk.CallToolResult, out Out, err error) {
		request, ok := ctx.Value(requestKey{}).(context.Context)
		if !ok {
			return nil, out, errors.New("the request has no caller")
		}
		caller := httpapi.CallerOf(request)
		result, out, err = run(request, caller, in)
		if err != nil {
			caller.CountRefusal(request, wireerr.From(err).Code)
		}
		return result, out, err
	})
}

func ask(ctx context.Context, c *httpapi.Caller, in askInput) (*sdk.CallToolResult, taskView, error) {
	wait, err := waitOf(in.WaitSeconds)
	id := in.TaskID
	switch {
	case err != nil:
	case in.Message == "" && len(in.Files) == 0:
		err = wireerr.New(wireerr.InvalidArgument, "message is empty")
	case in.QuestionID != nil && (*in.QuestionID == 0 || *in.QuestionID > math.MaxInt64):
		err = wireerr.New(wireerr.InvalidArgument, "question_id %d is not the id of a question; copy it from the result that asks, or omit it for a new request", *in.QuestionID)
	case id != "":
		err = reply(ctx, c, in)
	case in.QuestionID != nil:
		err = wireerr.New(wireerr.InvalidArgument, "question_id requires task_id")
	case in.QuestionToken != "":
		err = wireerr.New(wireerr.InvalidArgument, "question_token requires task_id")
	default:
		began := time.Now()
		id, err = start(ctx, c, in)
		wait = min(wait, maxWait-time.Since(began))
		if err != nil && wireerr.From(err).Code == wireerr.ConversationBusy {
			err = fmt.Errorf("%w; wait for the earlier task with get_task or stop it with cancel_task, and then ask again", err)
		}
	}
	if err != nil {
		return nil, taskView{}, err
	}
	result, view, err := await(ctx, c, id, wait)
	if in.TaskID != "" && httpapi.IsNotFound(err) {
		result, view = showApproved(id)
		return result, view, nil
	}
	if err != nil {
		err = fmt.Errorf("the agent got the message, but its task could not be read; call get_task with task_id %s: %w", id, err)
	}
	return result, view, err
}

func start(ctx context.Context, c *httpapi.Caller, in askInput) (string, error) {
	agent, err := findAgent(ctx, c, in.Agent)
	if err != nil {
		return "", err
	}
	files, err := decodeFiles(in.Files)
	if err != nil {
		return "", err
	}
	return httpapi.StartOnce(ctx, c.Start, httpapi.Request{
		To: agent.Address, Type: taskType, ContextID: cmp.Or(in.ContextID, uuid.NewString()), MediaType: mediaTypeOf(agent, in.Message), Data: []byte(in.Message), Files: files,
	})
}

// mediaTypeOf returns the media type of a message: JSON for an object to an agent that asks for JSON, else text.
func mediaTypeOf(agent card.Entry, message string) string {
	takesJSON := agent.Card.GetInputSchema() != "" || slices.Contains(agent.Card.GetInputModes(), jsonType)
	if takesJSON && strings.HasPrefix(strings.TrimSpace(message), "{") && json.Valid([]byte(message)) {
		return jsonType
	}
	return ""
}

func getTask(ctx context.Context, c *httpapi.Caller, in getInput) (*sdk.CallToolResult, taskView, error) {
	wait, err := waitOf(in.WaitSeconds)
	if err != nil {
		return nil, taskView{}, err
	}
	result, view, err := await(ctx, c, in.TaskID, wait)
	if httpapi.IsNotFound(err) {
		return showApproval(ctx, c, in.TaskID)
	}
	return result, view, err
}

func cancelTask(ctx context.Context, c *httpapi.Caller, in cancelInput) (*sdk.CallToolResult, taskView, error) {
	if err := c.Cancel(ctx, in.TaskID); err != nil && wireerr.From(err).Code != wireerr.TurnEnded {
		return nil, taskView{}, err
	}
	return await(ctx, c, in.TaskID, 0)
}

// await shows a task when it has ended or asks, or after wait.
func await(ctx context.Context, c *httpapi.Caller, id string, wait time.Duration) (*sdk.CallToolResult, taskView, error) {
	var call *httpapi.Call
	var err error
	if wait > 0 {
		call, err = c.Wait(ctx, id, wait)
	} else {
		call, err = c.Read(ctx, id)
	}
	if err != nil {
		return nil, taskView{}, err
	}
	result, view := show(call)
	return result, view, nil
}

func waitOf(seconds *float64) (time.Duration, error) {
	switch {
	case seconds == nil || *seconds > maxWait.Seconds():
		return maxWait, nil
	case *seconds < 0:
		return 0, wireerr.New(wireerr.InvalidArgument, "wait_seconds is negative")
	}
	return time.Duration(*seconds * float64(time.Second)), nil
}
