package console

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"
)

//go:embed assets
var built embed.FS

// home is the page itself. The names of the other files contain a hash of their content.
const home = "index.html"

// policy is the Content-Security-Policy. The page may only load its own files and call its own
// origin. It allows no inline script or style, no other host and no framing, and untrusted text
// cannot become markup.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

// Site serves the page, its files, and the exchange of codes for credentials. Other paths get
// status 404. It is safe for concurrent use. Create it with [New].
type Site struct {
	files map[string]*file // by path
	// exchange is nil if the site has no codes.
	exchange *exchangeHandler
	// prefixed serves the other paths that begin with prefix. It is nil unless [Site.ServeUnder] has set it.
	prefixed http.Handler
	prefix   string
}

type file struct {
	plain []byte
	// zipped returns nil if compression saves nothing. Only its first call compresses, because
	// that would take a fifth of a gateway's start.
	zipped    func() []byte
	kind, tag string
	cache     string
}

var _ http.Handler = (*Site)(nil)

// New returns the site. If codes is nil, it serves no exchange.
func New(codes *Codes) *Site {
	assets, err := fs.Sub(built, "assets")
	if err != nil {
		panic("console: " + err.Error()) // unreachable: the compiler checks the embedded directory
	}
	files, err := load(assets)
	if err != nil {
		panic("console: " + err.Error())
	}
	s := &Site{files: files}
	if codes != nil {
		s.exchange = newExchangeHandler(codes)
	}
	return s
}

// load reads the page's files.
func load(assets fs.FS) (map[string]*file, error) {
	files := map[string]*file{}
	err := fs.WalkDir(assets, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		plain, err := fs.ReadFile(assets, name)
		if err != nil {
			return err
		}
		f := newFile(name, plain)
		if f.kind == "" {
			return fmt.Errorf("%s: unknown file type", name)
		}
		if name == home {
			files["/"] = f
			return nil
		}
		files["/assets/"+name] = f
		return nil
	})
	if err == nil && files["/"] == nil {
		err = fmt.Errorf("%s is missing", home)
	}
	return files, err
}

func newFile(name string, plain []byte) *file {
	hash := sha256.Sum256(plain)
	f := &file{
		plain: plain, kind: mime.TypeByExtension(path.Ext(name)), tag: `"` + hex.EncodeToString(hash[:12]) + `"`,
		cache: "public, max-age=31536000, immutable", zipped: sync.OnceValue(func() []byte { return compress(plain) }),
	}
	if name == home {
		f.cache = "no-cache"
	}
	return f
}

// compress returns nil unless gzip makes the content smaller.
func compress(plain []byte) []byte {
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // the level is valid
	_, _ = w.Write(plain)
	_ = w.Close() // writing to memory cannot fail
	if b.Len() >= len(plain) {
		return nil
	}
	return b.Bytes()
}

// ServeHTTP implements [http.Handler].
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f := s.files[r.URL.Path]
	if s.prefixed != nil && f == nil && r.URL.Path != exchangePath && strings.HasPrefix(r.URL.Path, s.prefix) {
		s.prefixed.ServeHTTP(w, r)
		return
	}
	protect(w.Header())
	switch {
	case r.URL.Path == exchangePath && s.exchange != nil:
		s.exchange.ServeHTTP(w, r)
	case f == nil:
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, "not found", http.StatusNotFound)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "only GET and HEAD are allowed", http.StatusMethodNotAllowed)
	default:
		f.serve(w, r)
	}
}

// protect sets the security headers of every response, including errors.
func protect(h http.Header) {
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-DNS-Prefetch-Control", "off") // a link in an answer must not cause a lookup
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Permissions-Policy", "camera=(), geolocation=(), microphone=(), payment=(), usb=()")
}

func (f *file) serve(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Type", f.kind)
	h.Set("Cache-Control", f.cache)
	content, tag := f.plain, f.tag
	if zipped := f.zipped(); zipped != nil {
		h.Set("Vary", "Accept-Encoding")
		if acceptsGzip(r.Header.Get("Accept-Encoding")) {
			content, tag = zipped, strings.TrimSuffix(tag, `"`)+`-gzip"`
			h.Set("Content-Encoding", "gzip")
		}
	}
	h.Set("ETag", tag)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
}

// acceptsGzip reports whether an Accept-Encoding header allows gzip.
func acceptsGzip(accept string) bool {
	for one := range strings.SplitSeq(accept, ",") {
		coding, quality, _ := strings.Cut(strings.TrimSpace(one), ";")
		if strings.TrimSpace(coding) == "gzip" {
			q := strings.ReplaceAll(quality, " ", "")
			return q != "q=0" && !strings.HasPrefix(q, "q=0.000")
		}
	}
	return false
}
