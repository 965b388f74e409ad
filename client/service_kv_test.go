package client

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
)

func TestScopeThatIgnoresItsUserWarnsOnce(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	c := &Client{opts: Options{Logger: slog.New(slog.NewTextHandler(&log, nil))}}
	c.Keys(KeySpace{})
	for _, scope := range []Scope{ScopeUser, ScopeUserWorkspace, ScopeUserShared, ScopeUserWorkspaceShared} {
		c.Keys(KeySpace{Scope: scope, User: "ann"})
	}
	if log.Len() > 0 {
		t.Errorf("valid key spaces logged %q", &log)
	}
	c.Keys(KeySpace{User: "ann"})
	c.Keys(KeySpace{User: "bob"})
	if strings.Count(log.String(), "ignores User") != 1 {
		t.Errorf("the log is %q, want one warning", &log)
	}
}
