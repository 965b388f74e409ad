package acl_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestReceiverIsKnownOnlyIfItsAddressDeterminesItsPermissions(t *testing.T) {
	t.Parallel()
	for to, want := range map[string]string{
		"ag::w::bot::1": "agent ag::w::bot::1 in w",
		"tu::w::bot::1": "unique_task tu::w::bot::1 in w",
		"ta::w::bot::1": "non_unique_task ta::w::bot::1 in w",
		"tb::w::bot":    "non_unique_task ta::w::bot::worker in w",
		"ga::w":         "",
		"us::ann::tab":  "",
		"sv::web::1":    "",
		"br::web::1":    "",
	} {
		got := ""
		if p, known := acl.ReceiverAt(parse(t, to)); known {
			got = p.Kind.String() + " " + p.Name() + " in " + p.Workspace
		}
		if got != want {
			t.Errorf("the receiver at %s is %q, want %q", to, got, want)
		}
	}
}
