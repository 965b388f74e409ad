//go:build integration

package app

import (
	"bytes"
	"net"
	"strings"
	"syscall"
	"testing"
)

func TestForeignListenAddressIsExplained(t *testing.T) {
	t.Parallel()
	if err := listenError("http_addr", "", "192.0.2.1:8080", syscall.EADDRNOTAVAIL); !strings.Contains(err.Error(), "is not an address of this machine") {
		t.Errorf("a foreign address: %v", err)
	}
}

// The default ops port must not prevent a second gateway on the same machine from starting.
func TestDefaultOpsPortFallsBackToAFreeOne(t *testing.T) {
	t.Parallel()
	lis, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer lis.Close()
	var errs []error
	var log bytes.Buffer
	other := (&listeners{}).openDefault(lis.Addr().String(), NewLogger(&log, "info", "json"), &errs)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	defer other.Close()
	if !strings.Contains(log.String(), "is in use") {
		t.Errorf("logged: %s", &log)
	}
}
