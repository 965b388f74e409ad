package taskwire

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Errors converts errors for clients, and reports them to operators. It is safe for concurrent use.
type Errors struct {
	ctx    context.Context
	logger *slog.Logger
	audit  *audit.Recorder
}

// NewErrors returns an Errors that stops logging when ctx ends, because a shutdown fails all work in flight.
// recorder may be nil.
func NewErrors(ctx context.Context, logger *slog.Logger, recorder *audit.Recorder) *Errors {
	return &Errors{ctx: ctx, logger: logger, audit: recorder}
}

// StoreError converts a store error into an error for the client. Anything but a rejection by the
// quota or by a conversation, or invalid text, is returned as Unavailable. It is also logged, unless
// the request was cancelled, as it is when a client disconnects.
func (e *Errors) StoreError(err error) *wireerr.Error {
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
		if entry, _ := wireerr.Lookup(rejected.Code); entry.Fault != wireerr.Server {
			return rejected
		}
	}
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "a string is not valid UTF-8 or contains a zero byte")
	}
	if e.ctx.Err() == nil && !errors.Is(err, context.Canceled) {
		e.logger.Warn("tasks are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "tasks are temporarily unavailable").After(retryAfter).Because(err)
}

// LogFailure logs an error of background work that a sweep will repeat. It ignores nil, lost
// races and errors during shutdown.
func (e *Errors) LogFailure(what string, err error) {
	if err != nil && !machine.LostRace(err) && !errors.Is(err, context.Canceled) && e.ctx.Err() == nil {
		e.logger.Warn(what, "error", err)
	}
}

// IsRejection reports whether an error is the client's fault. After any other error, a write may still succeed.
func IsRejection(err error) bool {
	entry, _ := wireerr.Lookup(wireerr.From(err).Code)
	return entry.Fault != wireerr.Server
}

// retryAfter is the delay that a client is advised to wait after a store error.
const retryAfter = time.Second

// RecordRejection records a rejected request in the audit log, unless the server is at fault.
func (e *Errors) RecordRejection(actor, action, target string, err *wireerr.Error) {
	e.RecordToolRejection(actor, action, target, "", err)
}

// RecordToolRejection is [Errors.RecordRejection] with an [audit.Event.Tool], which may be empty.
func (e *Errors) RecordToolRejection(actor, action, target, tool string, err *wireerr.Error) {
	if ServerFault(err) {
		return
	}
	e.audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: actor, Action: action, Target: target, Outcome: audit.Refused, Reason: string(err.Code), Detail: err.Message, Tool: tool,
		Grant: err.Details["grant"],
	})
}

// ServerFault reports whether an error is the fault of the gateway or its servers.
func ServerFault(err *wireerr.Error) bool {
	entry, ok := wireerr.Lookup(err.Code)
	return ok && entry.Fault == wireerr.Server
}

// Rejection converts the error of a change into an error for the client. It returns nil for
// nil.
func (e *Errors) Rejection(err error) *wireerr.Error {
	rejected, isWire := errors.AsType[*wireerr.Error](err)
	switch {
	case err == nil, isWire:
		return rejected
	case errors.Is(err, store.ErrNotFound):
		return machine.NoTask()
	case errors.Is(err, machine.ErrInvalidTransition):
		return wireerr.New(wireerr.InvalidArgument, "%s", strings.TrimPrefix(err.Error(), machine.ErrInvalidTransition.Error()+": ")).Because(err)
	case errors.Is(err, store.ErrActive):
		return wireerr.New(wireerr.InvalidArgument, "another launch of the identity is active")
	}
	return e.StoreError(err)
}

// FilterError converts the error of a list into an error for the client. It blames invalid text on the filter.
func (e *Errors) FilterError(err error) *wireerr.Error {
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "filter: a string is not valid UTF-8 or contains a zero byte")
	}
	return e.StoreError(err)
}

// IgnoreNotFound returns nil for [store.ErrNotFound], and any other error unchanged.
func IgnoreNotFound(err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	return err
}
