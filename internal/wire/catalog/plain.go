package catalog

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
)

// JSONErrors turns the plain-text rejections of the MCP library's handler into JSON-RPC errors. The
// body of each request must be in memory.
func JSONErrors(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // it is in memory
		r.Body = io.NopCloser(bytes.NewReader(body))
		plain := &plainWriter{ResponseWriter: w}
		if next.ServeHTTP(plain, r); plain.status == 0 {
			return
		}
		cause, text := "ERR_INVALID_ARGUMENT", strings.TrimSpace(plain.text.String())
		if plain.status >= http.StatusInternalServerError {
			cause = "ERR_INTERNAL"
		}
		if plain.status != http.StatusBadRequest || r.Method != http.MethodPost || json.Valid(body) {
			Fail(w, body, plain.status, cause, text)
			return
		}
		failure := &ResponseError{Code: codeParse, Message: text, Data: encode(map[string]string{"code": cause})}
		write(w, plain.status, encode(message{Version: "2.0", ID: encode(nil), Error: failure}))
	})
}

// plainWriter holds back a plain-text error.
type plainWriter struct {
	http.ResponseWriter
	status int // of that error
	text   strings.Builder
}

func (w *plainWriter) WriteHeader(status int) {
	if status >= http.StatusBadRequest && strings.HasPrefix(w.Header().Get("Content-Type"), "text/plain") {
		w.status = status
		return
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *plainWriter) Write(p []byte) (int, error) {
	if w.status != 0 {
		return w.text.Write(p)
	}
	return w.ResponseWriter.Write(p)
}

// Flush implements [http.Flusher]. After an error, the next write fails.
func (w *plainWriter) Flush() {
	if w.status == 0 {
		_ = http.NewResponseController(w.ResponseWriter).Flush()
	}
}

// Unwrap is for [http.ResponseController].
func (w *plainWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
