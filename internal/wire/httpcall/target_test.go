package httpcall

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestPartlyEscapedPathKeepsItsEscapes(t *testing.T) {
	for path, want := range map[string]string{
		"/a%2Fb/é":       "/a%2Fb/%C3%A9",
		"/a%2fb c|%25/*": "/a%2fb%20c%7C%25/*",
		"/a%3Bb;c=[1]/#": "/a%3Bb;c=[1]/%23",
		"/a%2Fb/(1)!":    "/a%2Fb/(1)!",
		"/a?q=b c&d=%2B": "/a?q=b%20c&d=%2B",
	} {
		var s served
		s.ctx = t.Context()
		req, err := s.request(&aetherv1.ProxyHttpRequest{Path: path})
		if err != nil {
			t.Fatal(err)
		}
		if got := req.URL.RequestURI(); got != want {
			t.Errorf("%s became %s, want %s", path, got, want)
		}
	}
}
