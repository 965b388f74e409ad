package auth

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

var shopDeletedAt = time.Unix(1_800_000_000, 0)

func shopDeletedSince(workspace string, t time.Time) bool {
	return workspace == "shop" && !t.After(shopDeletedAt)
}

func TestATokenWithoutAnIssueTimeLosesADeletedWorkspace(t *testing.T) {
	t.Parallel()
	v := (&Verifier{}).WithDeletions(shopDeletedSince)
	named := []string{"shop", "lab"}
	c := v.issuedCredential(&Claims{Kind: KindUser, User: "ann", Workspaces: named, Roles: []string{"admin"}}, TypeToken)
	if c.Scope().String() != "lab" || c.roles.In("shop") != nil || c.CheckDeletions(shopDeletedSince) != nil {
		t.Errorf("the token covers %s, and has the roles %q in the deleted workspace", c.Scope(), c.roles.In("shop"))
	}
	if !slices.Equal(named, []string{"shop", "lab"}) { // the cache of API keys shares its claims
		t.Errorf("the claims have changed to %q", named)
	}
	err := v.issuedCredential(&Claims{Kind: KindBridge, Workspaces: named[:1]}, TypeToken).CheckDeletions(shopDeletedSince)
	if !errors.Is(err, ErrRevoked) || !strings.Contains(err.Error(), "(iat)") {
		t.Errorf("a token without another workspace: %v", err)
	}
}

// The record of a credential for all workspaces names the workspace of its schedule, but keeps the old issue time.
func TestADeletionSparesLaterSchedulesAndAnonymousClients(t *testing.T) {
	t.Parallel()
	v := (&Verifier{clock: time.Now}).WithDeletions(shopDeletedSince)
	all := v.issuedCredential(&Claims{Kind: KindService, Workspaces: []string{AllWorkspaces}, IssuedAt: shopDeletedAt.Add(-time.Hour)}, TypeAPIKey)
	recorded, err := v.FromRecord(all.RecordForCall("shop", "", nil))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []*Credential{all, recorded, v.anonymousCredential(AnonymousIdentity("shop"))} {
		if err := c.CheckDeletions(shopDeletedSince); err != nil || !c.Scope().Covers("shop") {
			t.Errorf("%s covers %s: %v", c, c.Scope(), err)
		}
	}
}
