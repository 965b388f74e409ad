package session

import (
	"context"
	"errors"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/orchestrator"
)

// Orchestration launches offline identities through connected orchestrators; see
// [orchestrator.Service].
type Orchestration interface {
	Join(o orchestrator.Orchestrator) (leave func(forGood bool))
	Connected(ctx context.Context, w orchestrator.WorkerSession) error
	Disconnected(w orchestrator.WorkerSession, clean bool)
	Context(ctx context.Context, run auth.TaskRun) (map[string]string, error)
}

// launchState is a session's part in on-demand launches.
type launchState struct {
	leave  func(forGood bool)          // set for an orchestrator
	worker *orchestrator.WorkerSession // set for an agent or task, which may have been launched
	// context is the task context for the ConfigSnapshot.
	context map[string]string
	// resumeSecret proves the id of a non-unique task; it may be empty.
	resumeSecret string
}

// maxAssignments bounds a session's unread responses, in bytes, above which it gets no further
// launch assignments.
const maxAssignments = 512 << 10

// checkProfiles rejects an orchestrator's profiles if they are too many or malformed.
func checkProfiles(init *aetherv1.InitConnection) error {
	profiles := init.GetOrchestrator().GetSupportedProfiles()
	if len(profiles) > orchestrator.MaxProfiles {
		return status.Errorf(codes.InvalidArgument, "%d profiles announced; the limit is %d", len(profiles), orchestrator.MaxProfiles)
	}
	for _, p := range profiles {
		if p == "" || len(p) > orchestrator.MaxProfile || !utf8.ValidString(p) {
			return status.Errorf(codes.InvalidArgument, "a profile needs 1 to %d bytes of UTF-8", orchestrator.MaxProfile)
		}
	}
	return nil
}

// joinOrchestration registers an orchestrator, or a worker that may have been launched. The session
// is subscribed, but has received nothing yet. The error is the status of the stream.
func (m *Manager) joinOrchestration(ctx context.Context, s *Session, init *aetherv1.InitConnection, c *auth.Credential) error {
	o := m.o.Orchestration
	if o == nil {
		if c.Run.Task != "" {
			return status.Error(codes.Unauthenticated, auth.ErrTaskToken.Error())
		}
		return nil
	}
	switch s.kind {
	case acl.Orchestrator:
		s.launch.leave = o.Join(orchestrator.Orchestrator{
			Session: s.id, Identity: s.identity, Profiles: init.GetOrchestrator().GetSupportedProfiles(),
			Covers: func(workspace string) bool { return s.lifetime.held.Load().credential.Scope().Covers(workspace) },
			Assign: s.assignTo,
		})
	case acl.Agent, acl.UniqueTask, acl.Task:
		w := orchestrator.WorkerSession{Session: s.id, Identity: s.identity, Instance: s.taskInstance(), Run: c.Run, Deliver: s.assignTo, End: s.revokeTaskToken}
		if err := o.Connected(ctx, w); err != nil {
			return m.workerStartError(s, err)
		}
		s.launch.worker = &w
		var err error
		s.launch.context, err = o.Context(ctx, c.Run)
		if err != nil {
			return m.workerStartError(s, err)
		}
	}
	return nil
}

// workerStartError returns the status for a worker whose task could not be started.
func (m *Manager) workerStartError(s *Session, err error) error {
	if errors.Is(err, auth.ErrTaskToken) {
		return status.Error(codes.Unauthenticated, auth.ErrTaskToken.Error())
	}
	m.o.Logger.Warn("starting a worker's task failed", "identity", s.identity, "error", err)
	return unavailable(time.Second, "the task could not be started; reconnect")
}

// assignTo queues an assignment for an orchestrator or a worker. It reports false if the session
// cannot take it.
func (s *Session) assignTo(a *aetherv1.TaskAssignment) bool {
	if s.hasEnded() || s.box.Unread() > maxAssignments {
		return false
	}
	s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: a}}))
	return !s.hasEnded()
}

// revokeTaskToken ends the session of a worker whose task token is no longer valid. The worker's
// own request may have ended the task, so requests in progress get settleTimeout to be answered
// first. It does not block.
func (s *Session) revokeTaskToken(reason string) {
	revoke := func() {
		if s.evict(codes.Unauthenticated, "REVOKED", auth.ErrRevoked.Error()+": "+reason) {
			s.m.stats.CredentialsRevoked.Add(1)
		}
	}
	answered := s.work.settled()
	select {
	case <-answered:
		revoke()
		return
	default:
	}
	go func() {
		timeout := time.NewTimer(settleTimeout)
		defer timeout.Stop()
		select {
		case <-answered:
		case <-timeout.C:
		case <-s.ended:
		}
		revoke()
	}()
}

// releaseTasks notifies the task service and the orchestration that the session has ended and its
// lease is free.
func (s *Session) releaseTasks(why cause) {
	// A gRPC-Web client cannot half-close its stream, so it announces a clean close.
	clean := why.closed || s.downlink != nil && s.closing.Load()
	s.worker.Release(clean)
	switch {
	case s.launch.leave != nil:
		s.launch.leave(clean)
	case s.launch.worker != nil:
		s.m.o.Orchestration.Disconnected(*s.launch.worker, clean)
	}
}
