package server

import (
	"cmp"
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"
	"unicode"

	"google.golang.org/protobuf/encoding/protojson"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const fileMethods = "GET, HEAD, PUT"

// ServeFiles serves the paths below [file.Path], which end in a ticket.
func (w *Web) ServeFiles(rw http.ResponseWriter, r *http.Request) {
	if !w.cors(rw, r, fileMethods) {
		return
	}
	rw.Header().Set("Cache-Control", "no-store")
	if r.Method != http.MethodGet && r.Method != http.MethodHead && r.Method != http.MethodPut {
		rw.Header().Set("Allow", fileMethods)
		http.Error(rw, "the method must be GET or PUT", http.StatusMethodNotAllowed)
		return
	}
	if err := w.transfer(rw, r); err != nil {
		if r.ProtoMajor == 1 && r.ContentLength != 0 {
			rw.Header().Set("Connection", "close") // do not wait for the rest of the body
		}
		x := httpapi.RejectionOf(err)
		if s := w.server.Load(); s != nil {
			httpapi.CountRefusal(r.Context(), s.o.Refusals, x.Err.Code)
		}
		httpapi.SetRetryAfter(rw.Header(), x.Err.RetryAfter)
		http.Error(rw, x.Err.Error(), x.Status)
	}
}

func (w *Web) transfer(rw http.ResponseWriter, r *http.Request) error {
	s := w.server.Load()
	if s == nil || s.o.Files == nil || !s.calls.begin() {
		return wireerr.New(wireerr.Unavailable, "the gateway is starting or shutting down; retry").After(time.Second)
	}
	defer s.calls.end()
	direction, control := file.Down, http.NewResponseController(rw)
	if r.Method == http.MethodPut {
		direction = file.Up
	}
	setDeadline := func(at time.Time) {
		_ = control.SetReadDeadline(at)
		_ = control.SetWriteDeadline(at)
	}
	t, err := s.o.Files.Begin(r.Context(), strings.TrimPrefix(r.URL.Path, file.Path), direction, func(error) { setDeadline(time.Now()) })
	if err != nil {
		return err
	}
	setDeadline(time.Time{}) // a transfer has no limit while it makes progress
	defer func() {
		t.Close()
		setDeadline(time.Now().Add(w.o.ReadTimeout))
	}()
	if direction == file.Down {
		return sendFile(rw, r, t)
	}
	ref, err := t.Receive(r.Body, r.ContentLength)
	if err != nil {
		return err
	}
	body, err := protojson.Marshal(&aetherv1.UploadResponse{File: ref})
	if err == nil {
		rw.Header().Set("Content-Type", "application/json")
		_, _ = rw.Write(body)
	}
	return err
}

// sendFile writes the header with the first bytes, so that a failure of the file store still gets a status.
func sendFile(rw http.ResponseWriter, r *http.Request, t *file.Transfer) error {
	offset := resumeOffset(r.Header.Get("Range"), t.File.Size)
	if r.Method == http.MethodHead || t.File.Size == 0 {
		writeFileHeader(rw, t.File, offset)
		return nil
	}
	started := false
	err := t.Send(uint64(offset), func(chunk []byte) error {
		if !started {
			writeFileHeader(rw, t.File, offset)
			started = true
		}
		_, err := rw.Write(chunk)
		return err
	})
	if err != nil && started {
		panic(http.ErrAbortHandler)
	}
	return err
}

// resumeOffset returns N of the range "bytes=N-". For any other range it is 0, and the client gets all bytes.
func resumeOffset(header string, size int64) int64 {
	n, _ := strconv.ParseInt(strings.TrimSuffix(strings.TrimPrefix(header, "bytes="), "-"), 10, 64)
	if n < 0 || n >= size || header != fmt.Sprintf("bytes=%d-", n) {
		return 0
	}
	return n
}

// writeFileHeader keeps a browser from showing or running a file in the gateway's origin.
func writeFileHeader(rw http.ResponseWriter, f *store.File, offset int64) {
	h, status := rw.Header(), http.StatusOK
	mediaType, _, _ := mime.ParseMediaType(cmp.Or(f.MediaType, "text/plain"))
	// The console's policy admits the scripts and styles of its own origin, even attachments.
	if !strings.Contains(mediaType, "/") || strings.Contains(mediaType, "script") || mediaType == "text/css" {
		mediaType = "application/octet-stream"
	}
	name := strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || unicode.In(r, unicode.Cc, unicode.Bidi_Control) {
			return '_'
		}
		return r
	}, cmp.Or(f.Name, "file"))
	h.Set("Content-Type", media.WithCharset(mediaType, f.MediaType))
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	h.Set("Content-Length", strconv.FormatInt(f.Size-offset, 10))
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	h.Set("X-Content-Type-Options", "nosniff")
	if offset > 0 {
		h.Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", offset, f.Size-1, f.Size))
		status = http.StatusPartialContent
	}
	rw.WriteHeader(status)
}
