//go:build release

package mcp

import (
	"fmt"
	"strings"
	"testing"

	_ "modernc.org/sqlite"
)

func TestApprovedCallStopsWaiting(t *testing.T) {
	t.Parallel()
	s := openRemote(t, "--approve", "refund=maria", "--approval-timeout", "5s")
	ann := s.customer("ann")
	s.http.Close()
	if _, err := s.approvedRefund(ann, s.customer("maria"), 1).Text(ann.ctx); !strings.Contains(fmt.Sprint(err), "the tool did not run") {
		t.Errorf("without a server: %v", err)
	}
}
