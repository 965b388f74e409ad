//go:build integration

package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// A directory in which gateway dev has run still has that gateway's operator token.
func TestCommandsUseTheNamedKeyIfTheTokenOfDevIsRejected(t *testing.T) {
	t.Parallel()
	old := t.TempDir()
	dev := launchDev(t, old)
	s := initSite(t)
	production := s.serve()
	inOld := "AETHER_DATA_DIR=" + old

	environ := append(s.client(production), inOld)
	succeed(t, environ, "workspace", "create", "live")
	if link := succeed(t, environ, "console"); !strings.Contains(link, "#code=") {
		t.Errorf("the console's link is %q", link)
	}
	// The file still comes first, so the key of another deployment does no harm.
	succeed(t, append(s.client(dev), inOld), "workspace", "list")

	wrongKey := "AETHER_JWT_KEY_FILE=" + filepath.Join(initSite(t).dir, "signing.hs256")
	for _, c := range []struct {
		environ, flags []string
		rejected       string
	}{
		{[]string{"AETHER_ADDR=" + production.grpc, inOld}, nil, devOperatorFile},
		{s.client(production), []string{"--data-dir", old}, devOperatorFile},
		{[]string{"AETHER_ADDR=" + production.grpc, inOld, wrongKey}, nil, "AETHER_JWT_KEY_FILE"},
	} {
		code, _, stderr := command(c.environ, "", append([]string{"workspace", "list"}, c.flags...)...)
		if code != exitFailed || !strings.Contains(stderr, c.rejected+" was rejected") {
			t.Errorf("%q %q: exit %d: %s", c.environ, c.flags, code, stderr)
		}
	}
}
