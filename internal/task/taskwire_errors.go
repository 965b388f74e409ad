package task

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// storeError converts a store error into an error for the client. Anything but a rejection by the
// quota or by a conversation, or invalid text, is logged and returned as Unavailable.
func (s *Service) storeError(err error) *wireerr.Error {
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
		if entry, _ := wireerr.Lookup(rejected.Code); entry.Fault != wireerr.Server {
			return rejected
		}
	}
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "a string is not valid UTF-8 or contains a zero byte")
	}
	if s.ctx.Err() == nil {
		s.o.Logger.Warn("tasks are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "tasks are temporarily unavailable").After(retryAfter).Because(err)
}

// logFailure logs an error of background work that a sweep will repeat. It ignores nil, lost
// races and errors during shutdown.
func (s *Service) logFailure(what string, err error) {
	if err != nil && !machine.LostRace(err) && !errors.Is(err, context.Canceled) && s.ctx.Err() == nil {
		s.o.Logger.Warn(what, "error", err)
	}
}

func isRejection(err error) bool {
	entry, _ := wireerr.Lookup(wireerr.From(err).Code)
	return entry.Fault != wireerr.Server
}

// retryAfter is the delay that a client is advised to wait after a store error.
const retryAfter = time.Second

// recordRejection records a rejected request in the audit log, unless the server is at fault.
func (s *Service) recordRejection(actor, action, target string, err *wireerr.Error) {
	if serverFault(err) {
		return
	}
	s.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: actor, Action: action, Target: target, Outcome: audit.Refused, Reason: string(err.Code), Detail: err.Message,
	})
}

func serverFault(err *wireerr.Error) bool {
	entry, ok := wireerr.Lookup(err.Code)
	return ok && entry.Fault == wireerr.Server
}

// rejection converts the error of a change into an error for the client. It returns nil for
// nil.
func (s *Service) rejection(err error) *wireerr.Error {
	rejected, isWire := errors.AsType[*wireerr.Error](err)
	switch {
	case err == nil, isWire:
		return rejected
	case errors.Is(err, store.ErrNotFound):
		return machine.NoTask()
	case errors.Is(err, machine.ErrInvalidTransition):
		return wireerr.New(wireerr.InvalidArgument, "%s", strings.TrimPrefix(err.Error(), machine.ErrInvalidTransition.Error()+": ")).Because(err)
	case errors.As(err, new(*store.NotFinalError)):
		return wireerr.New(wireerr.NotImplemented, "%v", err)
	case errors.Is(err, store.ErrActive):
		return wireerr.New(wireerr.InvalidArgument, "another launch of the identity is active")
	}
	return s.storeError(err)
}

func (s *Service) filterError(err error) *wireerr.Error {
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "filter: a string is not valid UTF-8 or contains a zero byte")
	}
	return s.storeError(err)
}

func ignoreNotFound(err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	return err
}
