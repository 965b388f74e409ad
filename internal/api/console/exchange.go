package console

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// exchangePath is where the page exchanges its code.
	exchangePath = "/console/exchange"
	// maxRequest bounds a request, in bytes.
	maxRequest = 1 << 10
	// guessesPerSecond limits the wrong codes from one IP address.
	guessesPerSecond = 1
	// maxExchanges bounds the concurrent requests, because each may query all gateways. Further
	// requests get status 429.
	maxExchanges = 8
)

// exchangeHandler responds to a sign-in code with its credentials.
type exchangeHandler struct {
	codes    *Codes
	failures *auth.Failures
	busy     chan struct{} // a semaphore of maxExchanges
}

func newExchangeHandler(codes *Codes) *exchangeHandler {
	return &exchangeHandler{
		codes: codes, failures: auth.NewFailures(auth.FailuresOptions{Rate: guessesPerSecond, Clock: codes.now}),
		busy: make(chan struct{}, maxExchanges),
	}
}

func (e *exchangeHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	switch {
	case r.Method != http.MethodPost:
		w.Header().Set("Allow", "POST")
		writeError(w, http.StatusMethodNotAllowed, "only POST is allowed")
		return
	case !sameOrigin(r):
		writeError(w, http.StatusForbidden, "cross-origin requests are not allowed")
		return
	}
	select {
	case e.busy <- struct{}{}:
		defer func() { <-e.busy }()
	default:
		writeThrottled(w, time.Second)
		return
	}
	from := peerOf(r)
	if wait := e.failures.Admit(from); wait > 0 {
		writeThrottled(w, wait)
		return
	}
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if kind != "application/json" {
		writeError(w, http.StatusUnsupportedMediaType, "the content type must be JSON")
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRequest))
	if err != nil {
		writeError(w, http.StatusRequestEntityTooLarge, "the request is too large or truncated")
		return
	}
	code, err := parseRequest(body)
	if err != nil {
		writeError(w, http.StatusBadRequest, "malformed request")
		return
	}
	x, ok := e.codes.Take(r.Context(), code)
	if !ok {
		if wait, _ := e.failures.Failed(from); wait > 0 {
			writeThrottled(w, wait)
			return
		}
		writeError(w, http.StatusForbidden, "the link has been used or has expired; the command \"gateway console\" prints another")
		return
	}
	e.failures.Succeeded(from)
	writeJSON(w, http.StatusOK, x)
}

// parseRequest returns the code of a request, which must be exactly {"code": "..."}.
func parseRequest(body []byte) (code string, err error) {
	var q struct {
		Code *string `json:"code"`
	}
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if err := d.Decode(&q); err != nil {
		return "", err
	}
	if _, err := d.Token(); q.Code == nil || !errors.Is(err, io.EOF) {
		return "", errors.New("expected one object with a code")
	}
	return *q.Code, nil
}

// sameOrigin reports whether a request comes from a page of this site, or not from a browser.
// Browsers set these headers truthfully. Other clients can forge them, but still need the code.
func sameOrigin(r *http.Request) bool {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" && site != "same-origin" {
		return false
	}
	origin := r.Header.Get("Origin")
	if origin == "" {
		return true
	}
	u, err := url.Parse(origin)
	return err == nil && u.Host != "" && u.Host == r.Host
}

func peerOf(r *http.Request) netip.Addr {
	a, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return netip.Addr{}
	}
	return a.Addr().Unmap()
}

func writeThrottled(w http.ResponseWriter, wait time.Duration) {
	seconds := int((wait + time.Second - 1) / time.Second)
	w.Header().Set("Retry-After", strconv.Itoa(seconds))
	writeError(w, http.StatusTooManyRequests, "too many attempts; try again in "+strconv.Itoa(seconds)+" s")
}

func writeError(w http.ResponseWriter, status int, why string) {
	writeJSON(w, status, map[string]string{"error": why})
}

func writeJSON(w http.ResponseWriter, status int, x any) {
	b, err := json.Marshal(x)
	if err != nil {
		status, b = http.StatusInternalServerError, []byte("{}")
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(append(b, '\n'))
}
