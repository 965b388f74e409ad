package httpapi

import (
	"context"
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

// KeyHeader has the idempotency key of a request.
const KeyHeader = "Idempotency-Key"

// CheckKey checks the values of a request's [KeyHeader], which may have none. It rejects an empty
// key, because the sender counts on it, but a retry would run again.
func CheckKey(values []string) error {
	for _, key := range values {
		if key == "" {
			return wireerr.InvalidField(KeyHeader, "it is empty, so a retry would run again; give it a unique value, or omit it")
		}
		if err := CheckName(KeyHeader, key); err != nil {
			return err
		}
	}
	return nil
}
