package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// FindMessage implements the service.
func (s *Service) FindMessage(ctx context.Context, r *adminv1.FindMessageRequest) (*adminv1.FindMessageResponse, error) {
	var since time.Time
	if ms := r.GetSinceMs(); ms > 0 {
		since = time.UnixMilli(ms)
	}
	list, whole, err := s.o.Finder.Stored(ctx, hook.MessageID(r.GetMessageId()), since)
	if err != nil {
		return nil, s.storeError("read the log for the message", err)
	}
	// Only a hook takes a longer id.
	if id := r.GetMessageId(); id == "" || len(id) > locate.MaxMessageID && len(list) == 0 {
		return nil, status.Errorf(codes.InvalidArgument, "the message id must have 1 to %d bytes, unless a hook has received it", locate.MaxMessageID)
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
		if x.Reason == "" && (x.State == inspect.StateDelivered || x.State == inspect.StateStored) && !address.IsEvent(x.Topic) && !address.IsPool(x.Topic) {
			x.Reason = "its receiver has not acknowledged it"
		}
		if x.Reason == "" && x.State == inspect.StateAcked {
			x.Reason = "acknowledged, or else dropped or filtered; the gateway remembers those only briefly, and not across a restart"
		}
		place := &adminv1.MessagePlace{
			MessageId: x.MessageID, Source: x.Source, Topic: x.Topic, State: state, Deliveries: x.Deliveries,
			Reason: x.Reason, TimestampMs: x.TimestampMS, Position: x.Position, DeadLetterPosition: letter.GetPosition(),
		}
		if stored := x.Key != ""; stored && strings.HasPrefix(x.Topic, address.EventPrefix) {
			place.Subject = x.Subject
			s.addTriggers(ctx, place, &x.Found)
		}
		response.Messages = append(response.Messages, place)
	}
	return response, nil
}

// deadSearchTimeout bounds the search for a message among the dead letters.
const deadSearchTimeout = 2 * time.Second

// deadLettered returns the dead letter of a message that is done, or nil. why names the dead letter,
// or says that the search was inconclusive. It corrects a status whose dead letter has been removed.
func (s *Service) deadLettered(ctx context.Context, x *locate.Status) (letter *adminv1.DeadLetter, why string) {
	if x.State != inspect.StateAcked && x.Disposition != inspect.DeadLettered {
		return nil, ""
	}
	list, err := s.deadLettersOf(ctx, &x.Found)
	for _, d := range list {
		if d.Reason != deadletter.Trigger {
			return deadLetter(&d), fmt.Sprintf("dead-lettered after %d deliveries (%s): see dead letter %d", d.Attempts, d.Reason, d.Position)
		}
	}
	if err == nil && x.State == inspect.StateAcked { // a restart loses the disposition
		ctx, cancel := context.WithTimeout(ctx, deadSearchTimeout)
		defer cancel()
		var removed bool
		if removed, err = s.o.DeadLetters.Existed(ctx, x.MessageID, x.Topic, x.Position); removed {
			x.State, x.Reason = inspect.StateRefused, locate.ReasonDeadLettered
		}
	}
	if err != nil {
		return nil, "acknowledged or dead-lettered; the search of the dead letters timed out"
	}
	return nil, ""
}

// deadLettersOf returns the dead letters of a message: that of its receiver, and those of triggers. After an error, some may be missing.
func (s *Service) deadLettersOf(ctx context.Context, m *inspect.Found) ([]deadletter.Record, error) {
	ctx, cancel := context.WithTimeout(ctx, deadSearchTimeout)
	defer cancel()
	list, next, err := s.o.DeadLetters.List(ctx, 0, topology.MaxTriggers+1, deadletter.Filter{MessageID: m.MessageID, Prefix: m.Topic, Original: &m.Position})
	if next > 0 {
		err = cmp.Or(err, errors.New("the search of the dead letters is incomplete"))
	}
	return slices.DeleteFunc(list, func(d deadletter.Record) bool { return d.Message.GetTopic() != m.Topic }), err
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
