package httpapi

import (
	"context"
	"net/http"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// While the store is unavailable, [StartOnce] tries every startRetry, for up to startPatience. The last try can take 10 s more.
const (
	startRetry    = time.Second
	startPatience = 15 * time.Second
)

// StartOnce makes a call for a client that retries by itself. A failed try may have stored the call, so
// a client without an idempotency key would make a second one. StartOnce therefore chooses a key for such
// a request, and retries while the store is unavailable.
func StartOnce(ctx context.Context, try func(context.Context, Request) (string, error), r Request) (string, error) {
	if r.Key != "" {
		return try(ctx, r)
	}
	r.Key = uuid.NewString()
	began := time.Now()
	id, err := try(ctx, r)
	if err == nil || wireerr.From(err).Code != wireerr.Unavailable {
		return id, err
	}
	for wireerr.From(err).Code == wireerr.Unavailable && time.Since(began)+startRetry <= startPatience && delay.Sleep(ctx, startRetry) {
		if id, err = try(ctx, r); err == nil {
			return id, nil
		}
	}
	unknown := *wireerr.From(err)
	unknown.Message += "; the agent may still get the request, so asking again can run it twice"
	return "", &unknown
}

// warnOfEmptyKey marks the response to a request whose key protects nothing. Release 0.6.0 accepts such a request.
func warnOfEmptyKey(w http.ResponseWriter, r *http.Request) {
	if keys := r.Header.Values("Idempotency-Key"); len(keys) > 0 && keys[0] == "" {
		w.Header().Set("Aether-Warning", "Idempotency-Key is empty, so a retry can run the agent again; set or omit it")
	}
}
