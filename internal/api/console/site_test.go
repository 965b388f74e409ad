package console

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"
)

func ask(h http.Handler, r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// The page and every file that it references are served, with the right caching and security
// headers.
func TestPageIsWhole(t *testing.T) {
	t.Parallel()
	s := New(nil)
	w := ask(s, httptest.NewRequest("GET", "/", nil))
	page := w.Body.String()
	if w.Code != 200 || w.Header().Get("Content-Type") != "text/html; charset=utf-8" || w.Header().Get("Cache-Control") != "no-cache" {
		t.Fatalf("%d %v", w.Code, w.Header())
	}
	named := regexp.MustCompile(`(?:src|href)="([^"]+)"`).FindAllStringSubmatch(page, -1)
	if len(named) < 2 {
		t.Errorf("the page names %q", named)
	}
	for _, m := range named {
		w := ask(s, httptest.NewRequest("GET", m[1], nil))
		if w.Code != 200 || w.Body.Len() == 0 || !strings.Contains(w.Header().Get("Cache-Control"), "immutable") {
			t.Errorf("%s: %d %v", m[1], w.Code, w.Header())
		}
		if !regexp.MustCompile(`^/assets/[a-z]+-[A-Z0-9]{8}\.(js|css|svg)$`).MatchString(m[1]) {
			t.Errorf("%s may change, and is cached forever", m[1])
		}
	}
	if n := len(s.files); n != len(named)+1 {
		t.Errorf("%d files are there, the page names %d: %v", n, len(named), s.files)
	}
}

// The page uses nothing that its Content-Security-Policy forbids.
func TestPageKeepsItsPolicy(t *testing.T) {
	t.Parallel()
	s := New(nil)
	page := string(s.files["/"].plain)
	for _, bad := range []string{`<script>`, `<style`, ` style=`, ` on[a-z]+=`, `https?://`, `javascript:`} {
		if found := regexp.MustCompile(bad).FindString(page); found != "" {
			t.Errorf("the page has %q", found)
		}
	}
	for name, f := range s.files {
		if strings.HasSuffix(name, ".css") {
			if found := regexp.MustCompile(`url\(|@import`).FindString(string(f.plain)); found != "" {
				t.Errorf("%s has %q", name, found)
			}
		}
		if strings.HasSuffix(name, ".js") && strings.Contains(string(f.plain), "eval(") {
			t.Errorf("%s evaluates text", name)
		}
	}
}

func TestEveryAnswerIsProtected(t *testing.T) {
	t.Parallel()
	s := New(&Codes{})
	for _, r := range []*http.Request{
		httptest.NewRequest("GET", "/", nil), httptest.NewRequest("GET", "/nothing", nil), httptest.NewRequest("POST", "/", nil),
		httptest.NewRequest("POST", exchangePath, nil), httptest.NewRequest("GET", exchangePath, nil),
	} {
		h := ask(s, r).Header()
		csp := h.Get("Content-Security-Policy")
		for _, part := range []string{"default-src 'none'", "script-src 'self'", "frame-ancestors 'none'", "base-uri 'none'", "form-action 'none'"} {
			if !strings.Contains(csp, part) {
				t.Errorf("%s %s: %q", r.Method, r.URL, csp)
			}
		}
		if strings.Contains(csp, "unsafe") || h.Get("X-Content-Type-Options") != "nosniff" || h.Get("Referrer-Policy") != "no-referrer" || h.Get("Set-Cookie") != "" {
			t.Errorf("%s %s: %v", r.Method, r.URL, h)
		}
	}
}

func TestUnknownPaths(t *testing.T) {
	t.Parallel()
	s := New(nil)
	for _, path := range []string{"/index.html", "/assets/", "/assets", "/assets/../doc.go", "/assets/nothing.js", "//", "/console", exchangePath} {
		r := httptest.NewRequest("GET", "/", nil)
		r.URL.Path = path
		if w := ask(s, r); w.Code != 404 {
			t.Errorf("%s: %d", path, w.Code)
		}
	}
	for _, method := range []string{"POST", "PUT", "DELETE", "OPTIONS"} {
		if w := ask(s, httptest.NewRequest(method, "/", nil)); w.Code != 405 || w.Header().Get("Allow") != "GET, HEAD" {
			t.Errorf("%s: %d %v", method, w.Code, w.Header())
		}
	}
	if w := ask(s, httptest.NewRequest("HEAD", "/", nil)); w.Code != 200 || w.Body.Len() != 0 {
		t.Errorf("HEAD: %d, %d bytes", w.Code, w.Body.Len())
	}
}

func TestCompressionAndCaching(t *testing.T) {
	t.Parallel()
	s := New(nil)
	for path, f := range s.files {
		r := httptest.NewRequest("GET", path, nil)
		r.Header.Set("Accept-Encoding", "br;q=1, gzip;q=0.8")
		w := ask(s, r)
		if f.zipped() == nil {
			continue
		}
		z, err := gzip.NewReader(w.Body)
		if err != nil || w.Header().Get("Content-Encoding") != "gzip" || w.Header().Get("Vary") != "Accept-Encoding" {
			t.Fatalf("%s: %v %v", path, err, w.Header())
		}
		if plain, err := io.ReadAll(z); err != nil || string(plain) != string(f.plain) {
			t.Errorf("%s: %v", path, err)
		}
		r.Header.Set("If-None-Match", w.Header().Get("ETag"))
		if w := ask(s, r); w.Code != 304 {
			t.Errorf("%s again: %d", path, w.Code)
		}
		r.Header.Set("Accept-Encoding", "gzip;q=0")
		if w := ask(s, r); w.Code != 200 || w.Header().Get("Content-Encoding") != "" {
			t.Errorf("%s without gzip: %d %v", path, w.Code, w.Header())
		}
	}
}

// exchangeRequest returns the request with which the page presents a code.
func exchangeRequest(code string, change func(*http.Request)) *http.Request {
	b, _ := json.Marshal(map[string]string{"code": code})
	r := httptest.NewRequest("POST", exchangePath, strings.NewReader(string(b)))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Origin", "http://example.com") // httptest's host
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	if change != nil {
		change(r)
	}
	return r
}

func TestExchange(t *testing.T) {
	t.Parallel()
	codes := &Codes{}
	s := New(codes)
	code, _, err := codes.Keep(someone)
	if err != nil {
		t.Fatal(err)
	}
	// A request that is rejected before the lookup does not use up the code.
	for name, x := range map[string]struct {
		want   int
		change func(*http.Request)
	}{
		"another origin":       {403, func(r *http.Request) { r.Header.Set("Origin", "http://evil.example") }},
		"no origin at all":     {403, func(r *http.Request) { r.Header.Set("Origin", "null") }},
		"another site's frame": {403, func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "cross-site") }},
		"a form":               {415, func(r *http.Request) { r.Header.Set("Content-Type", "application/x-www-form-urlencoded") }},
		"too large":            {413, func(r *http.Request) { r.Body = io.NopCloser(strings.NewReader(strings.Repeat(" ", 2<<10))) }},
		"no JSON":              {400, func(r *http.Request) { r.Body = io.NopCloser(strings.NewReader("code=" + code)) }},
		"more than a code":     {400, func(r *http.Request) { r.Body = io.NopCloser(strings.NewReader(`{"code":"` + code + `","x":1}`)) }},
		"GET":                  {405, func(r *http.Request) { r.Method = "GET" }},
	} {
		if w := ask(s, exchangeRequest(code, x.change)); w.Code != x.want || strings.Contains(w.Body.String(), "eyJ") {
			t.Errorf("%s: %d %s", name, w.Code, w.Body)
		}
	}
	w := ask(s, exchangeRequest(code, nil))
	var got Credentials
	if err := json.Unmarshal(w.Body.Bytes(), &got); err != nil || w.Code != 200 || got != someone || w.Header().Get("Cache-Control") != "no-store" {
		t.Fatalf("%d %s %v", w.Code, w.Body, w.Header())
	}
	if w := ask(s, exchangeRequest(code, nil)); w.Code != 403 {
		t.Errorf("used: %d", w.Code)
	}
}

// An address that guesses codes is throttled, and other addresses are not.
func TestGuessesAreThrottled(t *testing.T) {
	t.Parallel()
	now := time.Unix(1e9, 0)
	codes := &Codes{clock: func() time.Time { return now }}
	s := New(codes)
	from := func(addr string) func(*http.Request) { return func(r *http.Request) { r.RemoteAddr = addr } }
	slowed := 0
	for range 1000 {
		w := ask(s, exchangeRequest("AAAAAAAAAAAAAAAAAAAAAAAA", from("192.0.2.1:1000")))
		switch {
		case w.Code == 429 && w.Header().Get("Retry-After") != "":
			slowed++
		case w.Code != 403:
			t.Fatalf("%d %s", w.Code, w.Body)
		}
	}
	if slowed < 900 {
		t.Errorf("of 1000 guesses %d were throttled", slowed)
	}
	code, _, err := codes.Keep(someone)
	if err != nil {
		t.Fatal(err)
	}
	if w := ask(s, exchangeRequest(code, from("192.0.2.2:1000"))); w.Code != 200 {
		t.Errorf("somebody else: %d", w.Code)
	}
}

func FuzzRequest(f *testing.F) {
	f.Add([]byte(`{"code":"x"}`))
	f.Add([]byte(`{"code":null}`))
	f.Add([]byte(`{"code":"x"}{}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		code, err := parseRequest(body)
		if err != nil && code != "" || err == nil && !json.Valid(body) {
			t.Errorf("%q: %q, %v", body, code, err)
		}
	})
}
