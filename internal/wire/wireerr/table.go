package wireerr

import (
	"slices"

	"google.golang.org/grpc/codes"
)

// Code is the value of ErrorResponse.code.
type Code string

// The codes.
const (
	InvalidTopic          Code = "ERR_INVALID_TOPIC"
	PermissionDenied      Code = "ERR_PERMISSION_DENIED"
	PayloadTooLarge       Code = "ERR_PAYLOAD_TOO_LARGE"
	RateLimited           Code = "ERR_RATE_LIMITED"
	WorkspaceRateLimited  Code = "ERR_WORKSPACE_RATE_LIMITED"
	QuotaExceeded         Code = "ERR_QUOTA_EXCEEDED"
	PublishFailed         Code = "ERR_PUBLISH_FAILED"
	Unavailable           Code = "ERR_UNAVAILABLE"
	InvalidPrincipal      Code = "ERR_INVALID_PRINCIPAL"
	WorkspaceSwitchFailed Code = "ERR_WORKSPACE_SWITCH_FAILED"
	NotImplemented        Code = "ERR_NOT_IMPLEMENTED"
	InvalidArgument       Code = "ERR_INVALID_ARGUMENT"
	InvalidFilter         Code = "ERR_INVALID_FILTER"
	MetricInvalid         Code = "ERR_METRIC_INVALID"
	MetricEmpty           Code = "ERR_METRIC_EMPTY"
	MetricInvalidEntry    Code = "ERR_METRIC_INVALID_ENTRY"
	TaskCreateFailed      Code = "ERR_TASK_CREATE_FAILED"
	NotFound              Code = "ERR_NOT_FOUND"
	GrantInvalid          Code = "ERR_GRANT_INVALID"
	Unauthenticated       Code = "ERR_UNAUTHENTICATED"
	Internal              Code = "ERR_INTERNAL"
	KVError               Code = "KV_ERROR"
	TurnEnded             Code = "ERR_TURN_ENDED"
	OutputTooLarge        Code = "ERR_OUTPUT_TOO_LARGE"
	OutOfRange            Code = "ERR_OUT_OF_RANGE"
	KeyReused             Code = "ERR_KEY_REUSED"
	StaleQuestion         Code = "ERR_STALE_QUESTION"
	ConversationBusy      Code = "ERR_CONVERSATION_BUSY"
	ConversationChanged   Code = "ERR_CONVERSATION_CHANGED"
	CallLimit             Code = "ERR_CALL_LIMIT"
	BudgetExceeded        Code = "ERR_BUDGET_EXCEEDED"
)

// Fault says who has to change something for the request to succeed.
type Fault uint8

const (
	// Client means that the request is invalid.
	Client Fault = iota + 1
	// Server means that the gateway or one of its dependencies failed.
	Server
	// Policy means that the request is well-formed, but violates a rule or a limit that an operator
	// could change.
	Policy
)

// String is the word used in the documentation.
func (f Fault) String() string {
	switch f {
	case Client:
		return "client"
	case Server:
		return "server"
	case Policy:
		return "policy"
	}
	return "unknown"
}

// Entry holds the properties of a code.
type Entry struct {
	Code Code
	// Retryable means that the same request may succeed later. A client retries a send with the
	// same message_id, so that it is stored once.
	Retryable bool
	// Terminal means that the stream ends unless the client corrects the cause. All other errors
	// affect only one request.
	Terminal bool
	Fault    Fault
	// GRPC is the status with which a stream ends, or a unary call fails, for
	// the same reason.
	GRPC codes.Code
	// Sentence says what happened and what to do, for the documentation.
	Sentence string
}

var table = []Entry{
	{
		InvalidTopic, false, false, Client, codes.InvalidArgument,
		"The target address or the subject is malformed.",
	},
	{
		PermissionDenied, false, false, Policy, codes.PermissionDenied,
		"The sender lacks permission. The gateway stored and launched nothing, and the stream stays open.",
	},
	{
		PayloadTooLarge, false, false, Client, codes.InvalidArgument,
		"The payload is larger than `max_payload_bytes` of the ConnectionAck; `details` has `limit` and `size`.",
	},
	{
		RateLimited, true, false, Policy, codes.ResourceExhausted,
		"The sender exceeded its rate limit (messages or bytes) or its limit of sends in flight, or too many clients are connecting at once. Retry after `retry_after_ms`. The SDKs do that for sends; see [backpressure](../build/delivery.md).",
	},
	{
		WorkspaceRateLimited, true, false, Policy, codes.ResourceExhausted,
		"The workspace exceeded its rate limit. Retry after `retry_after_ms`.",
	},
	{
		QuotaExceeded, false, false, Policy, codes.ResourceExhausted,
		"The workspace has reached a quota, and nothing was stored. The SDKs do not retry. The request succeeds again when deletion, expiry or retention frees space, or an operator raises the quota.",
	},
	{
		PublishFailed, true, false, Server, codes.Unavailable,
		"The message may or may not be stored. Resend it with the same message_id; the gateway deduplicates it.",
	},
	{
		Unavailable, true, false, Server, codes.Unavailable,
		"A dependency of the gateway is unavailable, or a running call must wait for room in the storage quota. A send was not stored, but a connected receiver may have got it, so keep its id in a retry. Any other request had no effect. The detail `throttled_from` means that the publish queue was full or the log unavailable; the SDKs can then retry the send in order.",
	},
	{
		InvalidPrincipal, false, false, Client, codes.FailedPrecondition,
		"This kind of principal cannot make this request.",
	},
	{
		WorkspaceSwitchFailed, true, false, Server, codes.Unavailable,
		"The gateway could not subscribe to the new workspace's topics. The user stays in the old workspace.",
	},
	{
		NotImplemented, false, false, Client, codes.Unimplemented,
		"The gateway does not support this request. The stream stays open.",
	},
	{
		InvalidArgument, false, false, Client, codes.InvalidArgument,
		"A request field has an invalid value. The message names the field.",
	},
	{
		InvalidFilter, false, false, Client, codes.InvalidArgument,
		"A subject filter is malformed, or there are too many filters. The gateway applied no part of the request.",
	},
	{
		MetricInvalid, false, false, Client, codes.InvalidArgument,
		"The payload of a METRIC message is not a Metric, or it has too many entries or metadata keys.",
	},
	{
		MetricEmpty, false, false, Client, codes.InvalidArgument,
		"The Metric has no entries.",
	},
	{
		MetricInvalidEntry, false, false, Client, codes.InvalidArgument,
		"An entry of the Metric has no name, or its quantity is not a finite number.",
	},
	{
		TaskCreateFailed, false, false, Server, codes.Aborted,
		"The task was not created. The message gives the reason.",
	},
	{
		NotFound, false, false, Client, codes.NotFound,
		"The requested resource does not exist or is not visible to this principal.",
	},
	{
		GrantInvalid, false, false, Policy, codes.PermissionDenied,
		"The authority grant that the request names does not exist, has ended, or does not cover the request.",
	},
	{
		Unauthenticated, false, true, Client, codes.Unauthenticated,
		"The credential is missing, invalid or expired; present another one. After a failed Reauthenticate, the session continues until its old credential expires.",
	},
	{
		Internal, false, false, Server, codes.Internal,
		"An unexpected error occurred in the gateway. Its log has the details.",
	},
	{
		KVError, false, false, Client, codes.FailedPrecondition,
		"The key-value operation failed. The message gives the reason, and `details` has its `code`. The error is retryable if that code is.",
	},
	{
		TurnEnded, false, false, Client, codes.FailedPrecondition,
		"The worker no longer holds the task: it has ended, waits, or was assigned again. The gateway stored nothing. Stop the handler.",
	},
	{
		OutputTooLarge, false, false, Client, codes.ResourceExhausted,
		"The events of the task would exceed 16 MiB. The gateway stored none of the request's events; the task can still end.",
	},
	{
		OutOfRange, false, false, Client, codes.OutOfRange,
		"The cursor is beyond the task's last event; `details` has `last_seq`.",
	},
	{
		KeyReused, false, false, Client, codes.AlreadyExists,
		"The idempotency key was used for another task or call, such as one with another target, payload or grant subject, or one that a handler has made for another user.",
	},
	{
		StaleQuestion, false, false, Client, codes.FailedPrecondition,
		"The reply names a question that is closed, and the call waits at another one. The gateway stored nothing. Read the call, and show the open question.",
	},
	{
		ConversationBusy, false, false, Client, codes.FailedPrecondition,
		"An earlier call of the conversation is queued or running, and `when_busy` is `reject`. The gateway stored nothing. Call again when that call has ended.",
	},
	{
		ConversationChanged, false, false, Client, codes.FailedPrecondition,
		"A call with `replaces` would remove a later call than its `last_seen`, such as a message from another window. The gateway stored nothing. Show the conversation again.",
	},
	{
		CallLimit, false, false, Policy, codes.ResourceExhausted,
		"A call has reached the limit of its steps or its state, or a tree that of its depth or size. The gateway stored nothing. The message names the limit.",
	},
	{
		BudgetExceeded, false, false, Policy, codes.ResourceExhausted,
		"A call or its caller has used up a budget of model tokens. The gateway stored nothing. For a daily budget, the message has the time from which new calls are accepted.",
	},
}

var byCode = func() map[Code]*Entry {
	m := make(map[Code]*Entry, len(table))
	for i := range table {
		m[table[i].Code] = &table[i]
	}
	return m
}()

// Table lists every code in the order of the documentation. The caller owns the
// slice.
func Table() []Entry { return slices.Clone(table) }

// Lookup finds the entry of a code.
func Lookup(c Code) (Entry, bool) {
	e, ok := byCode[c]
	if !ok {
		return Entry{}, false
	}
	return *e, true
}
