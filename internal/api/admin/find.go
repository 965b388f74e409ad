package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
)

// FindMessage implements the service.
func (s *Service) FindMessage(ctx context.Context, r *adminv1.FindMessageRequest) (*adminv1.FindMessageResponse, error) {
	if id := r.GetMessageId(); id == "" || len(id) > locate.MaxMessageID {
		return nil, status.Errorf(codes.InvalidArgument, "the message id must have 1 to %d bytes", locate.MaxMessageID)
	}
	var since time.Time
	if ms := r.GetSinceMs(); ms > 0 {
		since = time.UnixMilli(ms)
	}
	list, whole, err := s.o.Finder.Stored(ctx, r.GetMessageId(), since)
	if err != nil {
		return nil, s.storeError("read the log for the message", err)
	}
	response := &adminv1.FindMessageResponse{Incomplete: !whole}
	for _, x := range list {
		letter, why := s.deadLettered(ctx, &x)
		if x.Skipped {
			x.Reason = fmt.Sprintf("%s skipped it at %s: it was not delivered", x.SkippedBy, x.SkippedAt.UTC().Format(time.RFC3339))
		}
		if x.Reason == locate.ReasonOffline {
			x.Reason = cmp.Or(s.launchReason(ctx, x.Topic), x.Reason)
		}
		state := stateName(x)
		if letter != nil {
			state, x.Reason = "given_up", why
		} else if why != "" && x.Reason == "" {
			x.Reason = why
		}
		response.Messages = append(response.Messages, &adminv1.MessagePlace{
			MessageId: x.MessageID, Source: x.Source, Topic: x.Topic, State: state, Deliveries: x.Deliveries,
			Reason: x.Reason, TimestampMs: x.TimestampMS, Position: x.Position, DeadLetterPosition: letter.GetPosition(),
		})
	}
	return response, nil
}

// deadSearchTimeout bounds the search for a message among the dead letters.
const deadSearchTimeout = 2 * time.Second

// deadLettered returns the dead letter of a message that is done, or nil. why names the dead letter,
// or says that the search was inconclusive.
func (s *Service) deadLettered(ctx context.Context, x *locate.Status) (letter *adminv1.DeadLetter, why string) {
	if x.State != inspect.StateAcked && x.Disposition != inspect.DeadLettered {
		return nil, ""
	}
	within, cancel := context.WithTimeout(ctx, deadSearchTimeout)
	defer cancel()
	list, next, err := s.o.DeadLetters.List(within, 0, 1, deadletter.Filter{Prefix: x.Topic, Original: &x.Position, Stale: deadLookupStaleness})
	switch {
	case errors.Is(err, deadletter.ErrNoQueue):
		return nil, ""
	case err == nil && len(list) > 0 && list[0].Message.GetTopic() == x.Topic:
		d := &list[0]
		return deadLetter(d), fmt.Sprintf("dead-lettered after %d deliveries (%s): see dead letter %d", d.Attempts, d.Reason, d.Position)
	case err != nil || next > 0:
		return nil, "acknowledged or dead-lettered; the search of the dead letters timed out"
	}
	return nil, ""
}

func stateName(x locate.Status) string {
	switch {
	case x.Skipped:
		return "skipped"
	case x.Disposition == inspect.Dropped:
		return "dropped"
	}
	return strings.ToLower(strings.TrimPrefix(aetherv1.MessageStatus_State(x.State).String(), "STATE_"))
}
