package httpcall

import (
	"net/http"
	"strconv"
	"strings"
)

// MaxHead bounds the path and the headers of a request, and the headers of a response, in bytes.
const MaxHead = 64 << 10

// flatten returns one value per header, as the wire has it, and the further values of Set-Cookie.
// The wire takes only UTF-8, so other bytes are replaced.
func flatten(h http.Header) (flat map[string]string, cookies []string, size int) {
	flat = make(map[string]string, len(h)+1)
	text := func(s string) string {
		size += len(s)
		return strings.ToValidUTF8(s, "\uFFFD")
	}
	for name, values := range h {
		if len(values) == 0 {
			continue
		}
		separator := ", "
		switch name = http.CanonicalHeaderKey(name); name {
		case "Cookie":
			separator = "; "
		case "Set-Cookie":
			for _, v := range values[1:] {
				cookies = append(cookies, text(v))
			}
			values = values[:1]
		}
		flat[text(name)] = text(strings.Join(values, separator))
	}
	return flat, cookies, size
}

// expand is the inverse of flatten.
func expand(flat map[string]string, cookies []string) http.Header {
	h := make(http.Header, len(flat))
	for name, value := range flat {
		h.Add(name, value)
	}
	for _, value := range cookies {
		h.Add("Set-Cookie", value)
	}
	return h
}

// declaredLength returns the Content-Length, or -1 if there is no valid one.
func declaredLength(h http.Header) int64 {
	n, err := strconv.ParseUint(h.Get("Content-Length"), 10, 63)
	if err != nil {
		return -1
	}
	return int64(n)
}

// hasBody reports whether HTTP allows a body in the response to a method.
func hasBody(method string, status int) bool {
	return method != http.MethodHead && status != http.StatusNoContent && status != http.StatusNotModified
}
