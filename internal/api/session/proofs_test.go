package session

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestPulseNeedsItsSessionsSecret(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		worker, user := r.connect(serviceOf("w")), r.connect(userOf("ann", "w"))
		worker.liveness.secret = "secret"
		r.must(r.Pulse(t.Context(), worker.pulseTicket()))
		here := r.o.Presence.Self().ID
		r.must(r.relayPulse(t.Context(), here, worker.pulseTicket()))
		for name, ticket := range map[string]string{
			"a wrong secret":             here + "/" + worker.id + "/other",
			"a session without a secret": here + "/" + user.id + "/",
			"an unknown session":         here + "/unknown/secret",
		} {
			r.wantCode(name, r.Pulse(t.Context(), ticket), codes.Unauthenticated)
			r.wantCode(name+", relayed", r.relayPulse(t.Context(), here, ticket), codes.Unauthenticated)
		}
		r.wantCode("an unknown gateway", r.Pulse(t.Context(), "unknown/"+worker.id+"/secret"), codes.Unauthenticated)
	})
}

func TestRecoveryNeedsARecentTicketOfTheSameUser(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		ann, bob := r.connect(userOf("ann", "w")), r.connect(userOf("bob", "w"))
		ticket := ann.recovery.first
		expect := func(what string, s *frameHandler, ticket []byte, want bool) {
			t.Helper()
			var reads router.Reads
			r.must(s.prepareRecovery(t.Context(), &aetherv1.RecoveryCursor{Ticket: ticket}, &reads))
			if recovers := len(reads.Received.Bookmarks) > 0; recovers != want {
				t.Errorf("%s recovers: %t", what, recovers)
			}
		}
		r.ahead = 3 * time.Minute
		expect("an old ticket", ann, ticket, false)
		r.ahead = 2 * time.Minute
		expect("a recent ticket", ann, ticket, true)
		expect("a cut ticket", ann, ticket[:3], false)
		expect("another user", bob, ticket, false)
		r.o.Router.Workspaces().SetErased(func([]byte, int64) bool { return true })
		expect("an erased user", ann, ticket, false)
	})
}

func TestTaskResumesOnlyAnIDOfItsOwnPoolAndKind(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		id := auth.Identity{Kind: acl.Task, Workspace: "w", Implementation: "job"}
		for former, want := range map[string]bool{
			"ta::w::job::old": true, "ta::v::job::old": false, "ta::w::other::old": false, "ag::w::job::old": false,
			"ta::w::job::" + address.ReplicaMark + fmt.Sprintf("%036s", "old"): false,
		} {
			r.lookUp = func() (presence.SessionInfo, error) { return presence.SessionInfo{Names: []string{former}}, nil }
			got, _, err := r.taskID(t.Context(), id, "", &aetherv1.InitConnection{ResumeSessionId: "session"}, false)
			if err != nil || strings.HasSuffix(got, "old") != want {
				t.Errorf("after a session of %s, the id is %s (%v)", former, got, err)
			}
		}
	})
}

// serviceTokens takes every task token for that of a service.
type serviceTokens struct{}

func (serviceTokens) Find(context.Context, string) (auth.TaskRun, auth.Claims, error) {
	return auth.TaskRun{Task: "task"}, serviceOf("w").claims, nil
}

func TestRecoveryIsDeniedWithoutItsKey(t *testing.T) {
	withRig(t, func(_ *testing.T, r *rig) {
		r.o.SharedSecret = func(context.Context) (string, error) { return "", context.DeadlineExceeded }
		_, err := r.dial(userOf("ann", "w"))
		r.wantCode("the handshake", err, codes.Unavailable)
	})
}

func TestTaskTokenNeedsAWorkerThatItCovers(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(metricsBridgeOf("1", "w"))
		credential := *s.lifetime.held.Load().credential
		credential.Run.Specifier = "1"
		_, err := r.assignTaskID(t.Context(), &Session{}, auth.Identity{Kind: acl.Task, Workspace: "w", Implementation: "job"}, nil, &credential)
		r.wantCode("a token of another kind", err, codes.PermissionDenied)

		token, _ := auth.NewTaskToken()
		r.o.Verifier = r.o.Verifier.WithTaskTokens(serviceTokens{})
		stream := &rigStream{stillStream: stillStream{ctx: t.Context()}, from: Requester{Authorization: []string{"Bearer " + token}}}
		_, err = r.open(stream, serviceOf("w").init)
		r.wantCode("a session that takes no tasks", err, codes.Unauthenticated)
	})
}

func TestUploadNeedsAValidCredentialOnEveryGateway(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s, ann := r.connect(userOf("ann", "w")), r.requester(userOf("ann", "w"))
		s.uploads = newUploads()
		r.lookUp = func() (presence.SessionInfo, error) {
			return presence.SessionInfo{SessionID: "remote", Names: []string{"us::ann::2"}}, nil
		}
		r.revokeAnn()
		for _, id := range []string{s.id, "remote"} {
			for name, from := range map[string]Requester{"revoked": ann, "malformed": {Authorization: []string{"Bearer x"}}, "missing": {}} {
				_, err := r.Upload(t.Context(), from, Upload{SessionID: id})
				r.wantCode("a "+name+" credential", err, codes.Unauthenticated)
			}
		}
	})
}

// acceptingRelay stands for a gateway that accepts every upload.
type acceptingRelay struct{}

func (acceptingRelay) Call(context.Context, string, []byte) ([]byte, error) {
	return encodeRelayedResponse(nil, nil), nil
}

func TestUploadIsRelayedOnlyToItsOwnersSession(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s, ann := r.connect(userOf("ann", "w")), r.requester(userOf("ann", "w"))
		s.uploads, r.o.Relay = newUploads(), acceptingRelay{}
		for name, found := range map[string]presence.SessionInfo{
			"a successor":     {SessionID: "next", Names: []string{"us::ann::2"}},
			"no name":         {SessionID: "remote"},
			"no identity":     {SessionID: "remote", Names: []string{"?"}},
			"another user":    {SessionID: "remote", Names: []string{"us::bob::1"}},
			"a local session": {SessionID: "remote", Names: []string{s.identity}},
		} {
			r.lookUp = func() (presence.SessionInfo, error) { return found, nil }
			_, err := r.Upload(t.Context(), ann, Upload{SessionID: "remote"})
			r.wantCode(name, err, codes.NotFound)
		}
		for identity, id := range map[string]string{"us::bob::1": s.id, s.identity: "unknown"} {
			_, err := decodeRelayedResponse(r.Relayed(t.Context(), encodeRelayed(identity, Upload{SessionID: id})))
			r.wantCode("a relayed upload of "+identity, err, codes.NotFound)
		}
	})
}

func TestRepeatedFailuresAreThrottled(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		ann := r.requester(userOf("ann", "w"))
		for _, failure := range []error{auth.ErrRevoked, auth.ErrNotCovered} {
			r.o.Failures = auth.NewFailures(auth.FailuresOptions{Rate: 1})
			var err error
			for range 1000 {
				err = r.authFailure(ann.Transport, failure)
			}
			r.wantCode(failure.Error(), err, codes.ResourceExhausted)
			for range 1000 { // a throttled address still gets some attempts
				r.o.Failures.Admit(ann.Transport.Peer)
			}
			_, err = r.Upload(t.Context(), ann, Upload{})
			r.wantCode("an upload from that address", err, codes.ResourceExhausted)
		}
	})
}

func TestReportTrustsOnlyALookupOfTheSameAttempt(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(serviceOf("w"))
		s.reports.cacheOwner("task", ownerLookup{turn.Ownership{Attempt: 2}, r.now(), s.markOf("task")})
		trusts := func(attempt int32) bool {
			_, known := s.knownOwner(&aetherv1.ProgressReport{TaskId: "task", Attempt: attempt})
			return known
		}
		if !trusts(2) || trusts(1) {
			t.Errorf("the lookup serves its own attempt: %t, and an earlier one: %t", trusts(2), trusts(1))
		}
		s.reports.operations.Add(1)
		if trusts(2) {
			t.Error("the lookup outlasts an operation that may have ended the task")
		}
	})
}
