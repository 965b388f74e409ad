package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// notFoundError reports that the gateway does not have what a command names.
type notFoundError string

func (e notFoundError) Error() string { return string(e) }

// withID is [adminFlags.with] for a command that takes the id of a kind of thing, such as "task". Most ids
// look alike, so if the id is of another kind, the error names the command for that. id may be nil.
func (f *adminFlags) withID(p *program, kind string, id *string, do func(context.Context, *operator) error) error {
	return f.with(p, func(ctx context.Context, o *operator) error {
		err := do(ctx, o)
		if _, missing := errors.AsType[notFoundError](err); !missing || id == nil || *id == "" {
			return err
		}
		actual, command := o.identify(ctx, *id, kind)
		if actual == "" || actual == kind {
			return err
		}
		return fmt.Errorf("%w\nthis is the id of a %s: %s shows it", err, actual, p.suggest(operatorFlags, command))
	})
}

// identify returns the kind of an id and the command that shows it, or "". A lookup that fails finds nothing.
// It reads one page of sessions and of schedules, and does not search the log if a message was expected.
func (o *operator) identify(ctx context.Context, id, expected string) (kind, command string) {
	ctx, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	_, err := findCall(ctx, o, id)
	if err == nil {
		return "call", "calls tree ID"
	}
	_, err = o.GetTask(ctx, &adminv1.GetTaskRequest{TaskId: id})
	if err == nil {
		return "task", "tasks show ID"
	}
	sessions, _ := o.ListSessions(ctx, &adminv1.ListSessionsRequest{})
	if slices.ContainsFunc(sessions.GetSessions(), func(s *adminv1.Session) bool { return s.GetSessionId() == id }) {
		return "session", "sessions list"
	}
	schedules, _ := o.ListSchedules(ctx, &adminv1.ListSchedulesRequest{})
	if slices.ContainsFunc(schedules.GetSchedules(), func(s *adminv1.Schedule) bool { return s.GetId() == id }) {
		return "schedule", "schedules list"
	}
	if expected != "message" {
		found, _ := o.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: id})
		if len(found.GetMessages()) > 0 {
			return "message", "message-status ID"
		}
	}
	return "", ""
}
