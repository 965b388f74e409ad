package auth

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestTheRecordOfABridgeKeepsItsLimit(t *testing.T) {
	t.Parallel()
	v := &Verifier{}
	for named, want := range map[string]bool{"demo": true, "*": true, "other": false} {
		record, err := v.credential(&Claims{Kind: KindBridge, Workspaces: []string{named}, Impl: "i", Spec: "1"}, TypeToken).Record("demo", nil)
		if err != nil {
			t.Fatal(err)
		}
		c, err := v.FromRecord(record)
		if err != nil {
			t.Fatal(err)
		}
		if p, err := c.Bind(c.Identity("demo")); err != nil || acl.CoversWorkspace(&p, "demo") != want {
			t.Errorf("a bridge of %s is %+v, %v", named, p, err)
		}
	}
}

func TestTheRecordOfACallLeavesTheCredentialAsItIs(t *testing.T) {
	t.Parallel()
	v := &Verifier{}
	service := v.credential(&Claims{Kind: KindService, Workspaces: []string{"demo"}, Impl: "web", Spec: "*"}, TypeToken)
	for specifier, want := range map[string]string{"": "*", "eu": "eu"} {
		if c, err := v.FromRecord(service.RecordForCall("demo", specifier, nil)); err != nil || c.Spec != want || service.Spec != "*" {
			t.Errorf("for the specifier %q, the record is %+v, and the credential has %q: %v", specifier, c, service.Spec, err)
		}
	}
	if record := v.credential(&Claims{Kind: KindUser, User: "ann"}, TypeAnonymous).RecordForCall("demo", "", nil); record != nil {
		t.Errorf("an anonymous caller has the record %s", record)
	}
}

func TestRenewedRolesLeaveTheCredentialAndAnAPIKeyAsTheyAre(t *testing.T) {
	t.Parallel()
	v := &Verifier{}
	for kind, want := range map[Type]string{TypeToken: "staff", TypeAPIKey: "hr"} {
		record := v.credential(&Claims{ID: "first", Kind: KindUser, User: "ann", Workspaces: []string{"demo"}}, kind).RecordForCall("demo", "", []string{"hr"})
		renewed, err := RenewRoles(record, func([]string) []string { return []string{"staff"} })
		if err != nil {
			t.Fatal(err)
		}
		if c, err := v.FromRecord(renewed); err != nil || c.ID != "first" || len(c.Roles) != 1 || c.Roles[0] != want {
			t.Errorf("the record is %s, want the role %s: %v", renewed, want, err)
		}
	}
}
