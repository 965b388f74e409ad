package config

import "testing"

// The expected values are those of `new URL(text).origin` in Node.js.
func TestAnOriginIsWhatABrowserSends(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]Origin{
		"https://shop.bücher.example":      "https://shop.xn--bcher-kva.example",
		"https://BU\u0308CHER.example:443": "https://xn--bcher-kva.example",
		"https://straße.example:8443":      "https://xn--strae-oqa.example:8443",
		"https://*.bücher.example":         "https://*.xn--bcher-kva.example",
		"https://*.пример.рф":              "https://*.xn--e1afmkfd.xn--p1ai",
		"https://*.مثال.example":           "https://*.xn--mgbh0fb.example",
		"https://例え。テスト":                   "https://xn--r8jz45g.xn--zckzah",
		"http://my_host:080":               "http://my_host",
		"http://r3--a.example:":            "http://r3--a.example",
		"http://[0:0:0:0:0:0:0:1]:5173":    "http://[::1]:5173",
		"https://xn--bcher-kva.example":    "https://xn--bcher-kva.example",
	} {
		if got, err := parseOrigin(text); err != nil || got != want {
			t.Errorf("%s is %s (%v), want %s", text, got, err, want)
		}
	}
}
