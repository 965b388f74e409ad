package client

import (
	"strings"
	"testing"
)

func TestAUserNeedsAScopeOfOneUser(t *testing.T) {
	t.Parallel()
	for _, scope := range []Scope{0, ScopeWorkspace, ScopeGlobal, ScopeExclusive, ScopeWorkspaceExclusive, ScopeWorkspaceShared} {
		err := new(Client).Keys(KeySpace{Scope: scope, User: "ann"}).Put(t.Context(), "", nil, 0)
		if CodeOf(err) != CodeInvalidArgument || !strings.Contains(err.Error(), "ScopeUserWorkspace") {
			t.Errorf("the scope %d: %v", scope, err)
		}
	}
}
