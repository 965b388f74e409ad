package mcpjoin

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// MCP has its files in JSON strings. The connector moves the long strings of an oversized message to a
// temporary file, works on the rest with a token in place of each, and restores them as it sends.

const (
	// longString is the size from which a string leaves the memory.
	longString = 64 << 10
	// maxSpooled bounds the long strings of a message. All messages together may have twice as much.
	maxSpooled  = 1 << 30
	tokenPrefix = "aether-spooled-"
)

var (
	disk         = budget.New(2 * maxSpooled)
	tokenPattern = regexp.MustCompile(tokenPrefix + `[A-Z2-7]+`)

	errDiskShare = wireerr.New(wireerr.RateLimited, "other large messages hold the connector's temporary space; retry")
)

// span is a part of a spool's file.
type span struct{ offset, size int64 }

// spool has the long strings of one message, as they were written.
type spool struct {
	threshold int
	claim     *budget.Claim
	file      *os.File // nil before the first long string
	size      int64
	spans     map[string]span // by token
	err       *wireerr.Error

	// The current string begins at start in the file, and continues in pending.
	start             int64
	pending           []byte
	inString, escaped bool
	hexDigits         int // that an escape still needs
}

func newSpool(owner string) *spool {
	s := &spool{threshold: longString, spans: map[string]span{}}
	s.chargeTo(owner)
	return s
}

// chargeTo moves the charge to a caller, and reports whether its share has room.
func (s *spool) chargeTo(owner string) bool {
	s.claim.Release()
	s.claim = disk.Claim(owner)
	runtime.AddCleanup(s, (*budget.Claim).Release, s.claim) // for a response that no host takes; the file closes itself
	return s.claim.Grow(s.size) == nil
}

// close frees a spool, which may be nil.
func (s *spool) close() {
	if s != nil {
		s.claim.Release()
		_ = s.file.Close() // it has no name, or is nil
	}
}

// shorten appends the next piece of a JSON text to out, without its long strings. It checks the strings,
// because no decoder sees the long ones. After a failure it sets err, and appends nothing.
func (s *spool) shorten(out, piece []byte) []byte {
	for _, c := range piece {
		valid := c >= ' '
		switch {
		case s.err != nil:
			return out
		case !s.inString:
			out, s.inString, s.start = append(out, c), c == '"', s.size
			continue
		case s.hexDigits > 0:
			s.hexDigits--
			valid = strings.IndexByte("0123456789abcdefABCDEF", c) >= 0
		case s.escaped && c == 'u':
			s.escaped, s.hexDigits = false, 4
		case s.escaped:
			s.escaped, valid = false, strings.IndexByte(`"\/bfnrt`, c) >= 0
		case c == '"':
			out = append(s.endString(out), c)
			continue
		default:
			s.escaped = c == '\\'
		}
		if s.pending = append(s.pending, c); !valid {
			s.err = wireerr.New(wireerr.InvalidArgument, "the message has a string that is not valid JSON")
		} else if len(s.pending) == s.threshold {
			s.flush()
		}
	}
	return out
}

func (s *spool) endString(out []byte) []byte {
	if s.inString = false; s.size == s.start {
		out, s.pending = append(out, s.pending...), s.pending[:0]
		return out
	}
	s.flush()
	token := tokenPrefix + rand.Text()
	s.spans[token] = span{s.start, s.size - s.start}
	return append(out, token...)
}

func (s *spool) flush() {
	n := int64(len(s.pending))
	if s.size += n; s.size > maxSpooled {
		s.err = wireerr.New(wireerr.PayloadTooLarge, "the message has more than %d bytes", maxSpooled)
	} else if s.claim.Grow(n) != nil {
		s.err = errDiskShare
	} else if err := s.write(); err != nil {
		s.err = wireerr.New(wireerr.PayloadTooLarge, "the connector cannot keep a large message in its TMPDIR: %v", errors.Unwrap(err))
	}
	s.pending = s.pending[:0]
}

func (s *spool) write() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "aether-"); err != nil {
			return err
		}
		if err := os.Remove(s.file.Name()); err != nil { // so that a crash leaves nothing
			return err
		}
	}
	_, err = s.file.Write(s.pending)
	return err
}

// allIn reports whether a text has the tokens of all long strings.
func (s *spool) allIn(text []byte) bool {
	found := 0
	for _, token := range tokenPattern.FindAll(text, len(s.spans)) {
		if _, ok := s.spans[string(token)]; ok {
			found++
		}
	}
	return found == len(s.spans)
}

// shortReader reads a JSON text without its long strings.
type shortReader struct {
	io.ReadCloser
	spool  *spool
	unread []byte
	err    error
}

func (r *shortReader) Read(p []byte) (n int, err error) {
	for len(r.unread) == 0 && len(p) > 0 {
		if r.err != nil {
			return 0, r.err
		}
		n, r.err = r.ReadCloser.Read(p)
		if r.unread = r.spool.shorten(nil, p[:n]); r.spool.err != nil {
			r.err = r.spool.err
		}
	}
	n = copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

// spools are those of one HTTP request and its responses. They are safe for concurrent use.
type spools struct {
	mu      sync.Mutex
	all     []*spool
	holders int
}

type spoolsKey struct{}

// spoolsOf returns the spools of a host's request, or empty ones for a request of the connector itself.
func spoolsOf(ctx context.Context) *spools {
	if s, ok := ctx.Value(spoolsKey{}).(*spools); ok {
		return s
	}
	return &spools{}
}

func (s *spools) add(one *spool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = append(s.all, one)
}

// hold keeps the spools open until the last release.
func (s *spools) hold() (release func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.holders++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.holders--; s.holders == 0 {
			for _, one := range s.all {
				one.close()
			}
		}
	}
}

// restore returns a text with its long strings, and its size.
func (s *spools) restore(text []byte) (_ io.Reader, size int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if size = int64(len(text)); len(s.all) == 0 {
		return bytes.NewReader(text), size
	}
	var parts []io.Reader
	done := 0
	for _, at := range tokenPattern.FindAllIndex(text, -1) {
		for _, one := range s.all {
			if long, ok := one.spans[string(text[at[0]:at[1]])]; ok {
				parts = append(parts, bytes.NewReader(text[done:at[0]]), io.NewSectionReader(one.file, long.offset, long.size))
				done, size = at[1], size+long.size-int64(at[1]-at[0])
			}
		}
	}
	return io.MultiReader(append(parts, bytes.NewReader(text[done:]))...), size
}
