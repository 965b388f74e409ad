package admin

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// recheckEvery is how often a stream checks its operator's credential for revocation.
const recheckEvery = time.Second

// maxSubjects bounds the filters of one observer.
const maxSubjects = 32

// Tail implements the service. Every gateway reads every partition, so any gateway can show all
// messages.
func (s *Service) Tail(r *adminv1.TailRequest, st grpc.ServerStreamingServer[adminv1.TailResponse]) error {
	ctx, cancel := context.WithCancel(st.Context())
	defer cancel()
	defer context.AfterFunc(s.closing, cancel)()
	if n := len(r.GetSubjects()); n > maxSubjects {
		return status.Errorf(codes.InvalidArgument, "%d subject filters given; the limit is %d", n, maxSubjects)
	}
	filter, err := subject.NewFilter(r.GetSubjects()...)
	if err != nil {
		return status.Errorf(codes.InvalidArgument, "the subject filter: %v", err)
	}
	o, target, stop, err := s.observer(r, filter)
	if status.Code(err) != codes.InvalidArgument {
		s.recordAction(ctx, audit.Operate, "tail", target, err)
	}
	if err != nil {
		return err
	}
	defer stop()
	if err := st.Send(&adminv1.TailResponse{}); err != nil {
		return err
	}
	for {
		waiting, cancel := context.WithTimeout(ctx, recheckEvery)
		m, dropped, err := o.Next(waiting)
		cancel()
		switch revoked := s.checkRevoked(operatorOf(ctx).credential); {
		case s.closing.Err() != nil:
			return status.Error(codes.Unavailable, "the gateway is shutting down; use another gateway")
		case revoked != nil:
			return status.Error(auth.Code(revoked), revoked.Error())
		case errors.Is(ctx.Err(), context.DeadlineExceeded):
			return status.Error(codes.Unauthenticated, "the credential has expired")
		case ctx.Err() != nil:
			return status.FromContextError(ctx.Err()).Err()
		case err != nil:
			continue
		}
		stored, err := storedMessage(m.Envelope, m.Position)
		if err != nil {
			continue // the partition's tail has logged it
		}
		if err := st.Send(&adminv1.TailResponse{Message: stored, Dropped: dropped}); err != nil {
			return err
		}
	}
}

// observer starts an observer for a request. target describes it for the audit log.
func (s *Service) observer(r *adminv1.TailRequest, filter *subject.Filter) (o *inspect.Observer, target string, stop func(), err error) {
	switch {
	case r.GetAddress() != "" && (r.GetWorkspace() != "" || r.GetOnlyProgress()):
		return nil, "", nil, status.Error(codes.InvalidArgument, "specify an address or a workspace, not both; only_progress requires a workspace")
	case r.GetAddress() != "":
		a, bad := address.Parse(r.GetAddress())
		if bad != nil {
			return nil, "", nil, status.Errorf(codes.InvalidArgument, "the address: %v", bad)
		}
		target = a.String()
		o, stop, err = s.o.Inspector.Observe(a, filter)
	case r.GetWorkspace() == "" && !r.GetOnlyProgress():
		return nil, "", nil, status.Error(codes.InvalidArgument, "specify an address or a workspace")
	default:
		if r.GetWorkspace() != "" {
			// A workspace name is valid if its progress address is.
			if _, err := address.Progress(r.GetWorkspace()); err != nil {
				return nil, "", nil, status.Errorf(codes.InvalidArgument, "the workspace: %v", err)
			}
		}
		target = "workspace " + cmp.Or(r.GetWorkspace(), "*")
		o, stop, err = s.o.Inspector.ObserveAll(inspect.Scope{Workspace: r.GetWorkspace(), Progress: r.GetOnlyProgress()}, filter)
	}
	if err != nil {
		err = status.Error(codes.ResourceExhausted, "this gateway has reached its observer limit; stop an observer, or use another gateway")
	}
	return o, target, stop, err
}

// checkRevoked returns an error if an operator's credential has been revoked.
func (s *Service) checkRevoked(c *auth.Credential) error {
	if c.Withdrawn() {
		return auth.ErrRevoked
	}
	return s.o.Revoked(c)
}

// storedMessage decodes an envelope for operators.
func storedMessage(envelope []byte, position uint64) (*adminv1.StoredMessage, error) {
	var e aetherv1.MessageEnvelope
	if err := proto.Unmarshal(envelope, &e); err != nil {
		return nil, err
	}
	return storedEnvelope(&e, position), nil
}

func storedEnvelope(e *aetherv1.MessageEnvelope, position uint64) *adminv1.StoredMessage {
	m := &adminv1.StoredMessage{
		Source: e.GetSource(), Topic: e.GetTopic(), MessageId: e.GetMessageId(), MessageType: typeName(e.GetMessageType()),
		Workspace: e.GetWorkspace(), Payload: e.GetPayload(), Subject: e.GetSubject(), Metadata: e.GetMetadata(),
		TimestampMs: e.GetTimestampMs(), ExpiresAtMs: e.GetExpiresAtMs(), Position: position,
	}
	var u aetherv1.ProgressUpdate
	if e.GetKind() == aetherv1.MessageEnvelope_KIND_PROGRESS && proto.Unmarshal(e.GetPayload(), &u) == nil {
		m.MessageType = "progress"
		m.Progress = &adminv1.StoredProgress{
			Source: u.GetSource(), TaskId: u.GetTaskId(), State: u.GetState(), Completion: u.GetCompletion(), Summary: u.GetSummary(),
			Step: u.GetStep().GetName(), StepNumber: u.GetStep().GetSequence(), TotalSteps: u.GetStep().GetTotalSteps(), Recipient: u.GetRecipient(),
		}
	}
	return m
}

func typeName(t aetherv1.MessageType) string {
	return strings.ToLower(strings.TrimPrefix(t.String(), "MESSAGE_TYPE_"))
}
