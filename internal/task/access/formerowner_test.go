package access_test

import (
	"context"
	"testing"

	"github.com/aether-gateway/gateway/internal/task/access"
)

func TestServiceContinuesOnlyItsEarlierWorkUnderItsFormerOwner(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		earlier := serviceIn("w")
		s.callBy(earlier, echo, "old")
		service, forEndUser := overHTTP(earlier), overHTTP(earlier)
		forEndUser.EndUser = "ann"
		for name, c := range map[string]struct {
			caller         *access.Caller
			key, contextID string
			former         bool
			reads          int
		}{
			"an earlier key":                     {service, "old", "", true, 1},
			"an earlier key in a new context":    {service, "old", "new", true, 1},
			"an earlier conversation":            {service, "", "chat", true, 1},
			"a new key in that conversation":     {service, "new", "chat", true, 2},
			"a new key in a new context":         {service, "new", "new", false, 2},
			"neither":                            {service, "", "", false, 0},
			"an end user, who had no such owner": {forEndUser, "old", "chat", false, 0},
			"a user":                             {s.ann, "old", "chat", false, 0},
		} {
			want := s.OwnerOf(c.caller)
			if c.former {
				want = earlier.Identity
			}
			request := func(ctx context.Context) error {
				got, err := s.Continuing(ctx, c.caller, "w", c.key, c.contextID)
				if err != nil && got != c.caller || err == nil && s.OwnerOf(got) != want {
					t.Errorf("%s: the owner is %s, with the error %v", name, s.OwnerOf(got), err)
				}
				return err
			}
			s.wantUnlessAStoreFails(name, "", request)
			if reads := s.callsOf(func(ctx context.Context) { _ = request(ctx) }); reads != c.reads {
				t.Errorf("%s: %d reads, want %d", name, reads, c.reads)
			}
		}
		if s.OwnerOf(service) == earlier.Identity {
			t.Error("the caller itself has become its former owner")
		}
	})
}
