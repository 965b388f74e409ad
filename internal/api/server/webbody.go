package server

import (
	"io"
	"net/http"
	"time"
)

// minBodyRate is the lowest average rate of a request's body, in bytes per second. The TypeScript
// SDK derives its timeouts from it.
const minBodyRate = 4 << 10

// pacedBody reads a request's body for as long as it keeps arriving. A read fails after a silence of
// timeout, or once the body is that far behind minBodyRate.
type pacedBody struct {
	body    io.Reader
	control *http.ResponseController
	timeout time.Duration
	due     time.Time // when the bytes read so far would have arrived at minBodyRate
}

func (b *pacedBody) Read(p []byte) (int, error) {
	behind := max(time.Since(b.due), 0)
	_ = b.control.SetReadDeadline(time.Now().Add(b.timeout - behind))
	n, err := b.body.Read(p)
	b.due = b.due.Add(time.Duration(n) * time.Second / minBodyRate)
	return n, err
}
