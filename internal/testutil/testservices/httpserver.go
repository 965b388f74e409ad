package testservices

import (
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

// HTTPServer is [httptest.NewServer] on a [FreePort], for a test that closes the server and then
// relies on its port: no other socket takes it. The caller closes the server.
func HTTPServer(tb testing.TB, h http.Handler) *httptest.Server {
	tb.Helper()
	l, err := net.Listen("tcp", loopback(FreePort(tb)))
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	s := &httptest.Server{Listener: l, Config: &http.Server{Handler: h}}
	s.Start()
	return s
}
