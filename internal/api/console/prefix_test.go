package console

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

func TestThePageWorksUnderThePublicPath(t *testing.T) {
	script := regexp.MustCompile(`src="([^"]+)"`)
	for _, path := range []string{"/agents", "/ai/desk/", "/console", "/assets", "/my%20shop"} {
		s, prefix := New(&Codes{}), strings.TrimSuffix(path, "/")
		s.ServeUnder("https://shop.example"+path, map[string]http.Handler{"/": s, "/v1/": http.RedirectHandler("/", http.StatusSeeOther)})
		want := func(status int, path string) string {
			t.Helper()
			w := httptest.NewRecorder()
			s.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil))
			if w.Code != status {
				t.Fatalf("under %s, %s has status %d, want %d", prefix, path, w.Code, status)
			}
			return w.Body.String()
		}
		for _, kept := range []string{prefix, ""} { // a proxy keeps or removes the prefix
			file, under := strings.CutPrefix(script.FindStringSubmatch(want(http.StatusOK, kept+"/"))[1], prefix)
			if !under {
				t.Errorf("the script %s is not under %s", file, prefix)
			}
			want(http.StatusOK, kept+file)
			want(http.StatusMethodNotAllowed, kept+exchangePath)
		}
		want(http.StatusOK, prefix)
		want(http.StatusSeeOther, prefix+"/v1/calls")
		want(http.StatusNotFound, prefix+prefix+"/v1/calls")
	}
}
