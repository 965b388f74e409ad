package card

import (
	"strings"
	"testing"
)

// FuzzPath checks that the URL of a parsed address leads back to it.
func FuzzPath(f *testing.F) {
	for _, seed := range []string{"ag/shop/billing/1/message:send", "tb/shop/billing", "tu/a/b%2Fc/%2E%2E/", "ag/a/b/%C3%A4%3F", "ag/a/b", "ag/a/b/%", "us/a/b", ""} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, path string) {
		a, _, err := ParsePath(path)
		if err != nil {
			return
		}
		url := URL("", "a2a", a)
		if back, rest, err := ParsePath(strings.TrimPrefix(url, "/a2a/")); back != a || rest != "" || strings.Contains(url, "/../") {
			t.Errorf("%s has the URL %q, which gives %s, %q, %v", a, url, back, rest, err)
		}
	})
}
