//go:build integration

package cli

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/version"
)

// A test's program has no git tag.
func TestVersionNamesTheRelease(t *testing.T) {
	t.Parallel()
	for _, format := range []string{"text", "json"} {
		if _, stdout, _ := command(nil, "", "version", "--output", format); !strings.Contains(stdout, version.Release) {
			t.Errorf("%s: %q", format, stdout)
		}
	}
}
