package search

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestWords(t *testing.T) {
	for text, want := range map[string]string{
		"Refund ORD-4711, ann@example.com!": "refund ord 4711 ann example com",
		"STRASSE Straße Mu\u0308ller":       "strasse strasse müller",
		"订单４７１１のキー7":                        "订 单 4711 の キ ー 7",
		"नमस्ते दुनिया":                     "नमस्ते दुनिया",
		"\"a\" OR b* ❤\ufe0fc\x00d\xffe":    "a or b c d e",
	} {
		if got := strings.Join(words(text), " "); got != want {
			t.Errorf("%q has the words %q, want %q", text, got, want)
		}
	}
}

func TestTermsKeepTheirStoredForm(t *testing.T) {
	// The control is: printf abc | openssl dgst -sha256 -binary | base32
	if got := Terms("ABC abc", strings.Repeat(" ", maxText)+"beyond"); !slices.Equal(got, []string{"xj4bnp4pah"}) {
		t.Errorf("got %q", got)
	}
}

func FuzzQuery(f *testing.F) {
	f.Add("ORD-4711 %_' \"NEAR(\" 订单")
	form, index := regexp.MustCompile(`^[a-z2-7]{10}( [a-z2-7]{10}){0,31}$`), &Index{}
	f.Fuzz(func(t *testing.T, query string) {
		if terms, err := index.Query(query); err == nil && query != "" && !form.MatchString(strings.Join(terms, " ")) {
			t.Errorf("%q has the terms %q", query, terms)
		}
	})
}
