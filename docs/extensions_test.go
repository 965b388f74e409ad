//go:build integration

package docs_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// The protocol's page lists exactly the extensions that a gateway announces.
func TestProtocolPageListsEveryExtension(t *testing.T) {
	t.Parallel()
	_, section, _ := strings.Cut(read(t, "reference/protocol.md"), "\n## Extensions\n")
	_, rows, _ := strings.Cut(section, " --- |\n")
	rows, _, _ = strings.Cut(rows, "\n\n")
	var listed []string
	for _, cell := range regexp.MustCompile(`(?m)^\|[^|]+`).FindAllString(rows, -1) {
		for _, name := range code.FindAllString(cell, -1) {
			listed = append(listed, "urn:aether:"+strings.Trim(name, "`"))
		}
	}
	g := gatewaytest.Start(t)
	peer := gatewaytest.MustDial(t, g.Addr, g.AgentToken("demo", "reader"), gatewaytest.AgentInit("demo", "reader", "1"))
	announced := slices.Sorted(slices.Values(peer.Ack.GetServerSupportedExtensions()))
	if slices.Sort(listed); len(listed) == 0 || !slices.Equal(listed, announced) {
		t.Errorf("the page lists\n%q\nand the gateway announces\n%q", listed, announced)
	}
}
