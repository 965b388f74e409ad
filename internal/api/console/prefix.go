package console

import (
	"bytes"
	"html"
	"net/http"
	"net/url"
	"strings"
)

// ServeUnder makes the page work under the path of a public URL, if that has one. The page then sends its requests
// with that path. A proxy may remove it; otherwise the site does, and passes the request to routes.
// Call it before the site serves.
func (s *Site) ServeUnder(publicURL string, routes map[string]http.Handler) {
	u, err := url.Parse(strings.TrimRight(publicURL, "/"))
	if err != nil || u.Path == "" {
		return
	}
	page := bytes.ReplaceAll(s.files["/"].plain, []byte(`"/assets/`), []byte(`"`+html.EscapeString(u.EscapedPath())+"/assets/"))
	s.files["/"] = newFile(home, page)
	s.files[u.Path] = s.files["/"]

	mux := http.NewServeMux()
	for pattern, handler := range routes {
		if pattern == "/" {
			handler = &Site{files: s.files, exchange: s.exchange} // it removes no second prefix
		}
		mux.Handle(pattern, handler)
	}
	s.prefix, s.prefixed = u.Path+"/", http.StripPrefix(u.Path, mux)
}
