package main

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

func TestSampleCPU(t *testing.T) {
	port := httptest.NewServer(ops.Operators(nil, http.NotFoundHandler()))
	defer port.Close()
	addr := port.Listener.Addr().String()
	for range 2 { // one that has ended leaves room for the next
		stop, err := sampleCPU(t.Context(), addr)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := sampleCPU(t.Context(), addr); err == nil || !strings.Contains(err.Error(), "409") {
			t.Errorf("a second profile at the same time: %v", err)
		}
		packed, err := stop()
		if err != nil {
			t.Fatal(err)
		}
		r, err := gzip.NewReader(bytes.NewReader(packed))
		if err != nil {
			t.Fatal(err)
		}
		if profile, err := io.ReadAll(r); err != nil || !bytes.Contains(profile, []byte("nanoseconds")) {
			t.Errorf("no whole CPU profile: %q, %v", profile, err)
		}
	}
}
