package server

import (
	"encoding/binary"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/codes"
)

// pipeResponse is a response whose connection keeps deadlines in virtual time.
type pipeResponse struct{ net.Conn }

func (pipeResponse) Header() http.Header { return http.Header{} }
func (pipeResponse) WriteHeader(int)     {}

func newPipeWriter() (out *webWriter, server, browser net.Conn) {
	server, browser = net.Pipe()
	rw := pipeResponse{server}
	return &webWriter{rw: rw, control: http.NewResponseController(rw), timeout: time.Minute}, server, browser
}

func TestSlowUploadsAreBounded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		piece  int
		pause  time.Duration
		want   codes.Code
		within time.Duration
	}{
		"at the lowest rate":    {4 << 10, time.Second, codes.OK, 3 * time.Minute},
		"in bursts":             {100 << 10, 9 * time.Second, codes.OK, 3 * time.Minute},
		"at half that rate":     {2 << 10, time.Second, codes.Canceled, 21 * time.Second},
		"a byte at a time":      {1, time.Second, codes.Canceled, 11 * time.Second},
		"fast, and then silent": {600 << 10, time.Minute, codes.Canceled, 10 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				out, server, browser := newPipeWriter()
				body := make([]byte, frameHead+700_000)
				binary.BigEndian.PutUint32(body[1:], 700_000)
				go func() {
					defer browser.Close()
					for piece := range slices.Chunk(body, c.piece) {
						_, err := browser.Write(piece)
						if err != nil {
							return
						}
						time.Sleep(c.pause)
					}
				}()
				began := time.Now()
				_, code, _ := NewWeb(WebOptions{}).read(out.rw, httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", server), out, false, nil)
				if took := time.Since(began); code != c.want || took > c.within {
					t.Errorf("%v after %v, want %v within %v", code, took, c.want, c.within)
				}
				_ = server.Close()
				time.Sleep(2 * c.pause)
			})
		})
	}
}

func TestSlowDownloadOutlastsTheWriteTimeout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const size = 1 << 20
		out, server, browser := newPipeWriter()
		go func() {
			defer server.Close()
			_, _ = out.Write(make([]byte, size))
		}()
		for read := 0; read < size; read += minBodyRate {
			_, err := io.CopyN(io.Discard, browser, minBodyRate)
			if err != nil {
				t.Fatalf("after %d bytes: %v", read, err)
			}
			time.Sleep(time.Second)
		}
		if got := out.written.Load(); got != size {
			t.Errorf("counted %d bytes, want %d", got, size)
		}
	})
}
