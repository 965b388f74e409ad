//go:build integration

package cli

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2asrv"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// These tables have the requests of TestNoOperationShowsAPersonsDataToOthers. The test takes the frames with their
// operations, the RPCs, the routes, the MCP tools and the A2A methods from the protocols. Each needs a request that
// gives its rightful reader a mark, or a reason in readNoData.
//
// $WS is a workspace, and $USER the person whose data the request seeks. $DONE, $ASKING, $DECIDED and $RUNNING are her
// calls, $QUESTION and $DECISION their questions, and $TASK, $FILE and $GRANT are hers too. $SOLVED is her task with
// a result. $ID is a new request id.

// ownersFrames give a user her own data.
var ownersFrames = []string{
	`create_task{workspace:"$WS" assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED target_agent_id:"ag::$WS::memory::1" context_id:"notes"
		payload:"recall" idempotency_key:"$ID" call{media_type:"text/plain" subscribe{subscription_id:"$ID"}}}`,
	`task_query{op:OP_TYPE_GET task_id:"$TASK"}`,
	`task_query{op:OP_TYPE_GET task_id:"$DONE"}`,
	`task_query{op:OP_TYPE_GET task_id:"$SOLVED"}`,
	`subscribe_task_events{subscription_id:"$ID" task_id:"$SOLVED" omit_task:true}`,
	`task_query{op:OP_TYPE_LIST filter{workspace:"$WS"}}`,
	`task_query{op:OP_TYPE_LIST filter{task_ids:"$TASK" include_viewed:true}}`,
	`subscribe_task_events{subscription_id:"$ID" task_id:"$DONE" omit_task:true}`,
	`subscribe_task_events{subscription_id:"$ID" task_id:"$RUNNING" live:true}`,
	`conversation_query{workspace:"$WS" context_id:"chat"}`,
	`list_conversations{workspace:"$WS"}`,
	`list_questions{workspace:"$WS"}`,
	`file_request{op:OP_TYPE_DOWNLOAD file{id:"$FILE"}}`,
	`file_request{op:OP_TYPE_DOWNLOAD file{id:"$FILE" task_id:"$DONE"}}`,
	`where_is{message_id:"letter-of-$USER"}`,
	`authority_grant_op{op:OP_TYPE_GET grant_id:"$GRANT"}`,
	`authority_grant_op{op:OP_TYPE_LIST_GRANTS_ON_ME list_request{}}`,
}

// agentsFrames give her data to the agent that works for her.
var agentsFrames = []string{
	`conversation_query{task_id:"$RUNNING"}`,
	`read_journal{task_id:"$RUNNING" turn:1}`,
	`open_journal{task_id:"$RUNNING" turn:1}`,
	`read_steps{task_id:"$RUNNING" turn:1 names:"step"}`,
	`read_input{task_id:"$RUNNING" turn:1}`,
	`call_state_op{op:OP_TYPE_GET task_id:"$RUNNING" turn:1 key:"key"}`,
	`call_state_op{op:OP_TYPE_LIST task_id:"$RUNNING" turn:1}`,
	`schedule_op{op:OP_TYPE_LIST task_id:"$RUNNING" turn:1}`,
	`kv_op{op:OP_TYPE_GET scope:SCOPE_USER_WORKSPACE workspace:"$WS" user_id:"$USER" key:"key"}`,
	`kv_op{op:OP_TYPE_LIST scope:SCOPE_USER_WORKSPACE_SHARED workspace:"$WS" user_id:"$USER"}`,
	`kv_op{op:OP_TYPE_COMPARE_AND_SET scope:SCOPE_WORKSPACE workspace:"$WS" key:"$USER" expected_value:"other" value:"new"}`,
	`checkpoint_op{op:OP_TYPE_LOAD key:"$USER"}`,
	`authority_grant_op{op:OP_TYPE_LIST_MY_GRANTS list_request{}}`,
}

const (
	a2aAssistant = `POST /a2a/ag/$WS/assistant/1 {"jsonrpc":"2.0","id":1,"method":`
	a2aMemory    = `POST /a2a/ag/$WS/memory/1 {"jsonrpc":"2.0","id":1,"method":`
	a2aRecall    = `"params":{"message":{"messageId":"recall","contextId":"notes","role":"ROLE_USER","parts":[{"text":"recall"}]}}}`
	mcpTool      = `POST /mcp/ws/$WS {"jsonrpc":"2.0","id":1,"method":"tools/call","params":`
)

// ownersRequests give a user or an end user her own data over HTTP.
var ownersRequests = map[string][]string{
	"create_call":        {`POST /v1/ws/$WS/calls?wait=300 {"to":"ag::$WS::memory::1","context_id":"notes","text":"recall"}`},
	"get_call":           {`GET /v1/ws/$WS/calls/$DONE`, `GET /v1/ws/$WS/calls/$ASKING`, `GET /v1/ws/$WS/calls/$RUNNING`},
	"stream_call":        {`GET /v1/ws/$WS/calls/$DONE/events`, `GET /v1/ws/$WS/calls/$ASKING/events`},
	"get_decision":       {`GET /v1/ws/$WS/calls/$DECIDED/questions/$DECISION`},
	"cancel_call":        {`POST /v1/ws/$WS/calls/$DONE/cancel`},
	"list_questions":     {`GET /v1/ws/$WS/questions`},
	"list_conversations": {`GET /v1/ws/$WS/conversations`},
	"get_conversation":   {`GET /v1/ws/$WS/conversations/chat`},
	"list_schedules":     {`GET /v1/ws/$WS/schedules`},
	"get_schedule":       {`GET /v1/ws/$WS/schedules/daily`},
	"run_schedule":       {`POST /v1/ws/$WS/schedules/daily/run`},
	"/v1/ws/{workspace}/openai/": {
		`POST /v1/ws/$WS/openai/chat/completions {"model":"ag::$WS::memory::1","messages":[{"role":"user","content":"recall"}]}`,
	},
	"tool:ask":                 {mcpTool + `{"name":"ask","arguments":{"agent":"ag::$WS::memory::1","context_id":"notes","message":"recall"}}}`},
	"tool:get_task":            {mcpTool + `{"name":"get_task","arguments":{"task_id":"$DONE"}}}`},
	"tool:cancel_task":         {mcpTool + `{"name":"cancel_task","arguments":{"task_id":"$DONE"}}}`},
	"a2a:SendMessage":          {a2aMemory + `"SendMessage",` + a2aRecall},
	"a2a:SendStreamingMessage": {a2aMemory + `"SendStreamingMessage",` + a2aRecall},
	"a2a:GetTask": {
		a2aAssistant + `"GetTask","params":{"id":"$DONE"}}`,
		`GET /a2a/ag/$WS/assistant/1/tasks/$ASKING`,
	},
	"a2a:SubscribeToTask": {a2aAssistant + `"SubscribeToTask","params":{"id":"$ASKING"}}`},
	"a2a:ListTasks":       {a2aAssistant + `"ListTasks","params":{"includeArtifacts":true}}`},
}

// changingRequests and changingFrames would change her data, so only the intruders make them. They also try each frame
// with each of its other operations. Afterwards, the rightful readers must still find all marks.
var (
	changingRequests = map[string][]string{
		"create_call":         {`POST /v1/ws/$WS/calls?wait=300 {"to":"ag::$WS::memory::1","text":"recall","files":[{"uri":"urn:aether:file:$FILE"}]}`},
		"reply":               {`POST /v1/ws/$WS/calls/$ASKING/questions/$QUESTION {"text":"yes"}`},
		"send_message":        {`POST /v1/ws/$WS/calls/$RUNNING/messages {"text":"more"}`},
		"rename_conversation": {`PATCH /v1/ws/$WS/conversations/chat {"title":"mine"}`},
		"delete_conversation": {`DELETE /v1/ws/$WS/conversations/chat`},
		"delete_schedule":     {`DELETE /v1/ws/$WS/schedules/daily`},
		"a2a:CancelTask":      {a2aAssistant + `"CancelTask","params":{"id":"$ASKING"}}`},
	}
	changingFrames = []string{
		`task_op{op:OP_TYPE_CANCEL task_id:"$TASK"}`,
		`task_op{op:OP_TYPE_CANCEL task_id:"$ASKING" turn:1}`,
		`conversation_op{op:OP_TYPE_DELETE workspace:"$WS" context_id:"chat"}`,
		`send_to_call{task_id:"$RUNNING" key:"more" message{kind:KIND_INPUT data:"more"}}`,
		`task_subscription_op{op:OP_TYPE_SUBSCRIBE task_id:"$TASK" recursive:true}`,
	}
)

var readNoData = map[string]string{
	"the intruders try it as another operation of a frame in the tables": `task_op/RETRY task_op/COMPLETE task_op/FAIL task_op/PAUSE task_op/WAIT_FOR
		task_op/RESUME task_op/REJECT task_op/CLAIM conversation_op/RENAME task_subscription_op/UNSUBSCRIBE file_request/UPLOAD file_request/DISCARD
		call_state_op/PUT call_state_op/DELETE schedule_op/PUT schedule_op/DELETE checkpoint_op/SAVE checkpoint_op/DELETE checkpoint_op/LIST
		kv_op/PUT kv_op/DELETE kv_op/INCREMENT kv_op/DECREMENT kv_op/INCREMENT_IF kv_op/DECREMENT_IF kv_op/SET_NX kv_op/COMPARE_AND_DELETE
		kv_op/PURGE_IDENTITY kv_op/SET_ADD kv_op/SET_CARD kv_op/DELETE_ENDS authority_grant_op/EXCHANGE authority_grant_op/DERIVE authority_grant_op/RENEW
		authority_grant_op/REVOKE authority_grant_op/BATCH_EXCHANGE authority_grant_op/DERIVE_FOR_TARGET`,
	"it carries the requests of the tables": `/v1/ /a2a/ /mcp/ AetherGateway.Connect AetherBrowser.Subscribe AetherBrowser.Send`,
	"it selects what a session receives, and the test reads all that the intruders' sessions receive": `init switch_workspace reauthenticate
		update_filters await_replies ack serve_calls drain_tasks unsubscribe_task_events`,
	"it only writes, and its response has nothing that was stored before": `send progress append_task_events live_output save_step void_output
		write_journal repair_output open_callback put_schedule upload_file /files/ws/ AetherFiles.Upload`,
	"its response has only states, times and ids":   `heartbeat inbox_query connection_status_request resolve_authority_request launcher_report AetherLiveness.Pulse`,
	"it describes agents":                           `list_agents tool:list_agents /console/agents/ a2a:GetExtendedAgentCard`,
	"it needs the ticket that a file_request gives": `AetherFiles.Download`,
	"the gateway relays it, and stores nothing":     `proxy_http_request proxy_http_response proxy_http_body_chunk proxy_http_control`,
	"the gateway does not support it": `admin_query session_op/DISCONNECT session_op/LIST session_op/GET workspace_op agent_op acl_op workflow_op
		workflow_response token_op/LIST token_op/GET token_op/CREATE token_op/DELETE token_op/REVOKE audit_query tunnel_open tunnel_data tunnel_close
		tunnel_ack submit_audit_event authority_request_op
		a2a:GetTaskPushConfig a2a:ListTaskPushConfigs a2a:CreateTaskPushConfig a2a:DeleteTaskPushConfig`,
}

// fieldValues are the values that a generated request can have in the text fields with these names.
var fieldValues = map[protoreflect.Name][]string{
	"task_id": {"$DONE", "$ASKING", "$RUNNING", "$TASK", "$SOLVED"}, "call_id": {"$DONE", "$RUNNING"}, "task_ids": {"$DONE", "$TASK"},
	"parent_task_id": {"$RUNNING"}, "root_task_id": {"$RUNNING"}, "replaces": {"$DONE"}, "context_id": {"chat", "notes"},
	"workspace": {"shop", "lab", ""}, "id": {"$FILE"}, "grant_id": {"$GRANT"}, "authority_mode": {"on_behalf_of"},
	"end_user": {"$USER"}, "user_id": {"$USER"}, "user": {"$USER"}, "subject_id": {"$USER"}, "principal_id": {"$USER"}, "principal_type": {"user"},
}

// vary gives random values to about a quarter of a request's fields, also in the messages that it contains.
func vary(m protoreflect.Message, random *rand.Rand, names *strings.Replacer, depth int) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		field := fields.Get(i)
		values := fieldValues[field.Name()]
		switch {
		case field.Message() != nil && field.Cardinality() != protoreflect.Repeated:
			if m.Has(field) || depth < 2 && random.IntN(4) == 0 {
				vary(m.Mutable(field).Message(), random, names, depth+1)
			}
		case random.IntN(4) > 0:
		case field.Kind() == protoreflect.StringKind && len(values) > 0:
			value := protoreflect.ValueOfString(names.Replace(values[random.IntN(len(values))]))
			if field.IsList() {
				m.Mutable(field).List().Append(value)
			} else {
				m.Set(field, value)
			}
		case field.Cardinality() == protoreflect.Repeated:
		case field.Kind() == protoreflect.BoolKind:
			m.Set(field, protoreflect.ValueOfBool(!m.Get(field).Bool()))
		case field.Kind() == protoreflect.EnumKind:
			choices := field.Enum().Values()
			m.Set(field, protoreflect.ValueOfEnum(choices.Get(random.IntN(choices.Len())).Number()))
		}
	}
}

var framePayload = (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor().Oneofs().ByName("payload")

func parseFrame(t *testing.T, text string) *aetherv1.UpstreamMessage {
	t.Helper()
	frame := &aetherv1.UpstreamMessage{}
	if err := prototext.Unmarshal([]byte(text), frame); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return frame
}

// requestIn returns the payload of a frame, which the caller may change.
func requestIn(frame *aetherv1.UpstreamMessage) protoreflect.Message {
	m := frame.ProtoReflect()
	return m.Mutable(m.WhichOneof(framePayload)).Message()
}

// operationsOf returns the names of a frame's operations, such as kv_op/GET, by the value of its field op.
func operationsOf(member protoreflect.FieldDescriptor) map[protoreflect.EnumNumber]string {
	op := member.Message().Fields().ByName("op")
	if op == nil {
		return map[protoreflect.EnumNumber]string{0: string(member.Name())}
	}
	names := map[protoreflect.EnumNumber]string{}
	for i, values := 0, op.Enum().Values(); i < values.Len(); i++ {
		if name := strings.TrimPrefix(string(values.Get(i).Name()), "OP_TYPE_"); name != "UNSPECIFIED" {
			names[values.Get(i).Number()] = string(member.Name()) + "/" + name
		}
	}
	return names
}

// rpcsOf returns the methods of all services of a protobuf package.
func rpcsOf(name protoreflect.FullName) (all []protoreflect.MethodDescriptor) {
	protoregistry.GlobalFiles.RangeFilesByPackage(name, func(file protoreflect.FileDescriptor) bool {
		for i := range file.Services().Len() {
			for j, m := 0, file.Services().Get(i).Methods(); j < m.Len(); j++ {
				all = append(all, m.Get(j))
			}
		}
		return true
	})
	return all
}

// wantVerdicts checks that the tables name exactly the operations that the gateway has. The operators' RPCs need no
// verdict, because the intruders try them all.
func wantVerdicts(t *testing.T, v *visitor) {
	t.Helper()
	var served []string
	for _, name := range v.entrances() {
		if member := framePayload.Fields().ByName(protoreflect.Name(name)); member != nil {
			served = slices.AppendSeq(served, maps.Values(operationsOf(member)))
		} else {
			served = append(served, name)
		}
	}
	for _, m := range rpcsOf("aether.v1") {
		served = append(served, string(m.Parent().Name()+"."+m.Name()))
	}
	for m := range reflect.TypeFor[a2asrv.RequestHandler]().Methods() {
		served = append(served, "a2a:"+m.Name)
	}

	judged := slices.AppendSeq(slices.Collect(maps.Keys(ownersRequests)), maps.Keys(changingRequests))
	for _, names := range readNoData {
		judged = append(judged, strings.Fields(names)...)
	}
	for _, text := range slices.Concat(ownersFrames, agentsFrames, changingFrames) {
		frame := parseFrame(t, text)
		request := requestIn(frame)
		var number protoreflect.EnumNumber
		if op := request.Descriptor().Fields().ByName("op"); op != nil {
			number = request.Get(op).Enum()
		}
		judged = append(judged, operationsOf(frame.ProtoReflect().WhichOneof(framePayload))[number])
	}
	for _, name := range served {
		if !slices.Contains(judged, name) {
			t.Errorf("%s is new: add it to a table of privacy_probes_test.go", name)
		}
	}
	for _, name := range judged {
		if !slices.Contains(served, name) {
			t.Errorf("the gateway has no operation %s", name)
		}
	}
}
