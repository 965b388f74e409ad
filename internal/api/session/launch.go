package session

import (
	"context"
	"errors"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// launchState has the values that the greeting passes to a launched worker or a non-unique task.
type launchState struct {
	// context is the task context for the ConfigSnapshot.
	context map[string]string
	// resumeSecret proves the id of a non-unique task; it may be empty.
	resumeSecret string
}

// An orchestrator may announce maxProfiles profiles of at most maxProfile bytes.
const maxProfiles, maxProfile = 64, 128

// checkProfiles rejects an orchestrator's profiles if they are too many or malformed.
func checkProfiles(init *aetherv1.InitConnection) error {
	profiles := init.GetOrchestrator().GetSupportedProfiles()
	if len(profiles) > maxProfiles {
		return status.Errorf(codes.InvalidArgument, "%d profiles announced; the limit is %d", len(profiles), maxProfiles)
	}
	for _, p := range profiles {
		if p == "" || len(p) > maxProfile || !utf8.ValidString(p) {
			return status.Errorf(codes.InvalidArgument, "a profile needs 1 to %d bytes of UTF-8", maxProfile)
		}
	}
	return nil
}

// coverage returns the agents that an orchestrator may host. Its check follows the renewals of the credential.
func (s *Session) coverage() dispatch.Coverage {
	return dispatch.Coverage{
		Implementation: s.claimedID.Implementation,
		Specifiers:     func() string { return s.lifetime.held.Load().credential.Spec },
		Includes:       func(a address.Address) bool { return s.lifetime.held.Load().credential.MayHost(a) },
	}
}

// admitWorker registers the session's worker, and gives it the task of its token. The session is
// subscribed, but has received nothing yet. The error is the status of the stream.
func (s *Session) admitWorker(ctx context.Context, run auth.TaskRun) (err error) {
	if s.worker != nil {
		s.worker.Token, s.worker.Revoke = dispatch.Token{Task: run.Task, Attempt: run.Attempt}, s.revokeTaskToken
		s.worker.Traffic = s.traffic
		s.launch.context, err = s.m.o.Tasks.Dispatcher().Admit(ctx, s.worker)
	} else if run.Task != "" {
		err = machine.ErrToken
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, machine.ErrToken):
		return status.Error(codes.Unauthenticated, auth.ErrTaskToken.Error())
	}
	s.m.o.Logger.Warn("starting a worker's task failed", "identity", s.identity, "error", err)
	return unavailable(time.Second, "the task could not be started; reconnect")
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
