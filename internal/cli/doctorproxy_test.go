//go:build integration

package cli

import (
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
)

func TestDoctorWantsHTTP2FromAProxyWithTLS(t *testing.T) {
	t.Parallel()
	g := launchDev(t, t.TempDir())
	for _, offered := range []bool{false, true} {
		proxy := httptest.NewUnstartedServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: g.http}))
		proxy.EnableHTTP2 = offered
		proxy.StartTLS()
		ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw})
		var r report
		examineHTTPProxy(t.Context(), &r, proxy.URL, write(t, filepath.Join(t.TempDir(), "ca.pem"), string(ca)))
		proxy.Close()
		if got := fmt.Sprint(r.findings); strings.Contains(got, "HTTP/2") == offered || !strings.Contains(got, "reach a gateway") {
			t.Errorf("HTTP/2 is offered: %v; doctor finds %s", offered, got)
		}
	}
}
