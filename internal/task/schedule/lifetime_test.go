package schedule

import (
	"slices"
	"strconv"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestACallThatMayLackSomeOfHerRolesTakesNoneAway(t *testing.T) {
	t.Parallel()
	for count, want := range map[int][]string{acl.MaxRoles - 1: {"0"}, acl.MaxRoles: {"0", "hr"}} {
		spec := store.Spec{UserRoles: &store.UserRoles{User: "ann"}}
		for i := range count {
			spec.UserRoles.Names = append(spec.UserRoles.Names, strconv.Itoa(i))
		}
		x, call := &Schedule{}, &store.Task{Spec: spec}
		if got := x.rolesAfter(call, []string{"0", "hr"}); !slices.Equal(got, want) {
			t.Errorf("after a call with %d roles, the schedule has %q, want %q", count, got, want)
		}
	}
}
