package mcpjoin

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// operationCost covers the goroutines and buffers of one open operation, in bytes.
	operationCost = 128 << 10
	// largeWrite is the size above which a write is a whole message, which is held responseCopies times.
	largeWrite     = 256 << 10
	responseCopies = 3
)

// forwardCost returns the memory that a request takes beside its body, if it is only passed on.
func forwardCost(body []byte) int64 { return budget.JSON(body, catalog.Depth).Overhead }

// relayCost is forwardCost for a request that a relay decodes. A tool's arguments stay encoded.
func relayCost(body []byte) int64 {
	var call struct {
		Params struct{ Arguments json.RawMessage }
	}
	_ = json.Unmarshal(body, &call) // a batch or a malformed request is charged in full
	arguments := call.Params.Arguments
	encoded := budget.JSON(arguments, budget.AllLevels).Overhead - budget.JSON(arguments, 1).Overhead
	return 2*int64(len(body)) + budget.JSON(body, budget.AllLevels).Overhead - encoded
}

// admitting returns a handler that charges each request and its response. The request of next has its
// body in memory. cost returns the further memory that next needs for it.
func admitting(next http.Handler, cost func(body []byte) int64) http.Handler {
	memory := budget.New(0)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Any client of the HTTP proxy can call the connector, not only the gateway's MCP endpoint.
		if r.URL.RequestURI() != "/" {
			httpcall.Fail(w, httpcall.Errorf(httpcall.Denied, "an MCP connector serves only the path /"))
			return
		}
		claim := memory.Claim(address.Owner(r.Header.Get(client.HTTPCallerHeader)))
		defer claim.Release()
		long := &spools{}
		defer long.hold()()
		r = r.WithContext(context.WithValue(r.Context(), spoolsKey{}, long))
		if body, ok := admit(w, r, claim, cost); ok {
			next.ServeHTTP(chargingWriter{w, claim}, withBody(r, body))
		}
	})
}

// bodyOf returns the body of a request from [withBody], without a copy. It lacks the spooled strings.
func bodyOf(r *http.Request) []byte {
	body, _ := r.Body.(memoryBody)
	return body.all
}

type memoryBody struct {
	io.ReadCloser
	all []byte
}

func withBody(r *http.Request, body []byte) *http.Request {
	r = r.Clone(r.Context())
	r.Body, r.ContentLength = http.NoBody, int64(len(body))
	if len(body) > 0 {
		long := spoolsOf(r.Context())
		r.GetBody = func() (io.ReadCloser, error) {
			again, _ := long.restore(body)
			return io.NopCloser(again), nil
		}
		whole, size := long.restore(body)
		r.Body, r.ContentLength = memoryBody{io.NopCloser(whole), body}, size
	}
	return r
}

// readRequest reads a body, and spools the long arguments of an oversized one.
func readRequest(r *http.Request, claim *budget.Claim) ([]byte, error) {
	if r.ContentLength <= maxBody {
		return claim.ReadAll(http.MaxBytesReader(nil, r.Body, maxBody))
	}
	long := newSpool(ownerOf(r))
	spoolsOf(r.Context()).add(long)
	body, err := claim.ReadAll(http.MaxBytesReader(nil, &shortReader{ReadCloser: r.Body, spool: long}, maxBody))
	var call struct {
		ID     json.RawMessage
		Params struct{ Arguments json.RawMessage }
	}
	if err == nil && (json.Unmarshal(body, &call) != nil || call.ID == nil || !long.allIn(call.Params.Arguments)) {
		return nil, wireerr.New(wireerr.PayloadTooLarge, "only the arguments of a single request can exceed %d bytes", maxBody)
	}
	return body, err
}

// admit reads a request's body and charges its operations, or answers the request and returns false.
// The gateway charges only its own memory, and a call over the HTTP proxy can have a far larger body.
func admit(w http.ResponseWriter, r *http.Request, claim *budget.Claim, cost func([]byte) int64) (body []byte, ok bool) {
	body, err := readRequest(r, claim)
	rejected, full := errors.AsType[*wireerr.Error](err)
	if err != nil && !full {
		httpcall.Fail(w, httpcall.Errorf(httpcall.TooLarge, "the request is incomplete or has more than %d bytes", maxBody))
		return nil, false
	}
	var operations int
	if rejected == nil {
		operations, rejected = budget.JSON(body, 1).Operations()
	}
	if rejected == nil {
		rejected = claim.Grow(int64(operations)*operationCost + cost(body))
	}
	switch {
	case rejected == nil:
		return body, true
	case rejected.Retryable:
		w.Header().Set("Retry-After", "1")
		catalog.Fail(w, body, http.StatusTooManyRequests, string(rejected.Code), rejected.Message)
	default:
		catalog.Fail(w, body, http.StatusRequestEntityTooLarge, string(rejected.Code), rejected.Message)
	}
	return nil, false
}

// chargingWriter charges a large message until the caller has read it. A message that does not fit
// fails its call.
type chargingWriter struct {
	http.ResponseWriter
	claim *budget.Claim
}

func (w chargingWriter) Write(p []byte) (int, error) {
	if len(p) > largeWrite {
		cost := responseCopies * int64(len(p))
		if err := w.claim.Grow(cost); err != nil {
			httpcall.Fail(w, httpcall.Errorf(httpcall.Unavailable, "the caller's unread responses hold its share of the connector's memory"))
			return 0, err
		}
		defer w.claim.Adjust(-cost)
	}
	return w.ResponseWriter.Write(p)
}

// Flush implements [http.Flusher]. After an error, the next write fails.
func (w chargingWriter) Flush() { _ = http.NewResponseController(w.ResponseWriter).Flush() }

// Unwrap is for [httpcall.Fail].
func (w chargingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
