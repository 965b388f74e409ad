package browser

import (
	"net/http/httptest"
	"os/exec"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// TestTheShopExample plays scenarios/shop.mjs with the agents of examples/assistant.
func TestTheShopExample(t *testing.T) {
	testservices.DependOn(t, "scripts/python.sh", "tools/python.txt", "sdk/python/src", "examples/assistant", "test/browser")
	install := exec.CommandContext(t.Context(), "../../scripts/python.sh", "install")
	install.Stderr = t.Output()
	python, err := install.Output()
	check(t, err)

	g := newGateway(t, "alone", []string{"AETHER_SEARCH_ENABLED=true", "AETHER_DATA_DIR=" + t.TempDir()}, "dev")
	t.Cleanup(g.finish)
	check(t, g.start())
	close(g.begun)
	server := httptest.NewServer((&control{gateways: map[string]*gateway{g.name: g}}).handler())
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/shop.mjs", "CONTROL="+server.URL, "PYTHON="+strings.TrimSpace(string(python))) {
		tell(t, line)
	}
}
