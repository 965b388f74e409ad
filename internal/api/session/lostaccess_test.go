package session

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"google.golang.org/grpc/codes"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
)

func TestHandshakeNoticesALossAfterItsLogin(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		lose func(*rig)
		want codes.Code
	}{
		"nothing":    {func(*rig) {}, codes.OK},
		"credential": {(*rig).revokeAnn, codes.Unauthenticated},
		"membership": {func(r *rig) { r.removeAnnFrom("w") }, codes.PermissionDenied},
		"lease":      {(*rig).loseLease, codes.Aborted},
	} {
		t.Run(name, func(t *testing.T) {
			withRig(t, func(_ *testing.T, r *rig) {
				r.midHandshake = func() { c.lose(r) }
				_, err := r.dial(userOf("ann", "w"))
				r.wantCode("the handshake", err, c.want)
			})
		})
	}
}

func TestDeniedUserIsNeverSubscribed(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		r.midHandshake = func() { t.Error("the handshake has begun to subscribe") }
		r.removeAnnFrom("w")
		_, err := r.dial(userOf("ann", "w"))
		r.wantCode("a removed user", err, codes.PermissionDenied)
		r.revokeAnn()
		_, err = r.dial(userOf("ann", "v"))
		r.wantCode("a revoked credential", err, codes.Unauthenticated)
	})
}

// Each path must stop by itself, because it can be the first to run after the loss.
func TestEachPathStopsAfterALossOfAccess(t *testing.T) {
	t.Parallel()
	losses := map[string]func(*rig){
		"expiry": (*rig).expire,
		"lease":  (*rig).loseLease,
		"revocation": func(r *rig) {
			r.revokeAnn()
			r.Recheck()
		},
		"removal": func(r *rig) { r.removeAnnFrom("w") },
		"generation": func(r *rig) { // the workspace was deleted and created again, without a notice
			r.all()[0].location.Store(&location{"w", 7})
		},
	}
	for name, path := range map[string]struct {
		stopsAfter string
		proceeds   func(*frameHandler) bool
	}{
		"frame":    {"expiry lease", func(s *frameHandler) bool { return s.withHandling(func() {}) }},
		"delivery": {"expiry revocation removal", func(s *frameHandler) bool { return s.deliver(outgoing{frames: [][]byte{{}}}, false) == nil }},
		"queued request": {"expiry lease", func(s *frameHandler) (ran bool) {
			const needsPermits = true
			s.concurrently(1, needsPermits, func(context.Context) { ran = true })
			synctest.Wait()
			return ran
		}},
		"queued report": {"expiry", func(s *frameHandler) bool {
			s.reportLater(s.st.Context(), &aetherv1.ProgressReport{})
			return takeFrames(s) > 0 // the router rejects the report of a user
		}},
		"periodic check": {"expiry lease generation", func(s *frameHandler) bool {
			s.check()
			return !s.hasEnded()
		}},
		"alarm": {"expiry", func(s *frameHandler) bool {
			s.checkExpiry()
			return !s.hasEnded()
		}},
	} {
		for loss := range strings.FieldsSeq(path.stopsAfter) {
			t.Run(name+" after "+loss, func(t *testing.T) {
				withRig(t, func(t *testing.T, r *rig) {
					s := r.connect(userOf("ann", "w"))
					if !path.proceeds(s) {
						t.Fatal("the path stops before the loss")
					}
					losses[loss](r)
					if path.proceeds(s) {
						t.Error("the path proceeds after the loss")
					}
				})
			})
		}
	}
}

func TestPumpWritesNothingWithoutItsLease(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(userOf("ann", "w"))
		s.greeted = true
		s.urgent(heartbeatFrame(r.now(), nil))
		r.loseLease()
		go s.supervisePump()
		synctest.Wait()
		if sent := s.st.(*rigStream).sent; sent != 0 || !s.hasEnded() {
			t.Errorf("the pump has written %d frames; ended: %t", sent, s.hasEnded())
		}
	})
}

func TestSwitchChecksTheMembershipBeforeAndAfterItWaits(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(userOf("ann", "w", "v"))
		move, err := s.prepareSwitch("v")
		if err != nil {
			t.Fatal(err)
		}
		r.removeAnnFrom("v")
		err = s.commitSwitch("v", move)
		if err == nil || s.principal.Workspace != "w" {
			t.Errorf("the removed user is in workspace %s: %v", s.principal.Workspace, err)
		}
		_, err = s.prepareSwitch("v")
		if err == nil {
			t.Error("the removed user reserves a place in the workspace")
		}
	})
}

func TestRenewalNoticesAChangeAfterItsVerification(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*rig, *frameHandler){
		"nothing":                       func(*rig, *frameHandler) {},
		"the old credential expires":    func(r *rig, _ *frameHandler) { r.expire() },
		"the new credential is revoked": func(r *rig, _ *frameHandler) { r.revokedID = "new" },
		"the user switches":             func(_ *rig, s *frameHandler) { s.switchWorkspace(&aetherv1.SwitchWorkspace{NewWorkspaceId: "v"}) },
	} {
		t.Run(name, func(t *testing.T) {
			withRig(t, func(t *testing.T, r *rig) {
				s := r.connect(userOf("ann", "w", "v"))
				change(r, s)
				verified := newHeldCredential(&auth.Credential{Claims: auth.Claims{ID: "new"}}, r.now())
				err := s.replaceCredential(verified, &acl.Principal{Workspaces: acl.Workspaces("w")})
				if accepted := r.stats.Reauthenticated.Load() > 0; accepted != (name == "nothing") {
					t.Errorf("accepted: %t (%v)", accepted, err)
				}
			})
		})
	}
}

func TestIsolatedBridgeKeepsItsWorkspacesInARenewal(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		for _, c := range [][2]string{{"w", "w"}, {"w", "*"}, {"*", "w"}, {"w", "v"}} {
			from, to := c[0], c[1]
			s := r.connect(metricsBridgeOf(fmt.Sprint(r.Count()), from))
			presented, err := auth.FromMetadataAndInit(r.requester(metricsBridgeOf("", to)).Authorization, nil)
			r.must(err)
			err = s.renewWith(presented)
			if (err == nil) != (from == to) {
				t.Errorf("from %s to %s: %v", from, to, err)
			}
		}
		if sameScope(acl.All(), acl.Workspaces()) {
			t.Error("all workspaces count as none")
		}
	})
}

func TestSwitchWithoutRoomForItsConfirmationEndsTheSession(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(userOf("ann", "w", "v"))
		for queued := true; queued; {
			queued = s.box.Urgent(make([]byte, 16))
		}
		s.switchWorkspace(&aetherv1.SwitchWorkspace{NewWorkspaceId: "v"})
		if !s.hasEnded() {
			t.Error("the session goes on in a workspace of which its client does not learn")
		}
	})
}
