package kv

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Rules are the access rules for keys. Implementations must be safe for concurrent use and
// must not block.
type Rules interface {
	// EffectOn returns the verdict on an identity performing the action on the named key. It
	// returns Deny if it cannot evaluate the rules.
	EffectOn(principal string, action acl.Action, name string) acl.Effect
}

// Spaces looks up workspaces without blocking.
type Spaces interface {
	// Check returns the generation of a workspace, and whether it exists.
	Check(name string) (generation uint32, exists bool)
}

// Options configure a [Service]. Store is required.
type Options struct {
	Store store.KV
	// Rules may deny kv:read and kv:write. Nil denies nothing.
	Rules Rules
	// Members reports workspace memberships. Nil means that there are none.
	Members acl.Members
	// Grants checks requests under a grant. Nil rejects them all.
	Grants Grants
	// Spaces checks the workspaces that services name. Nil means that all exist.
	Spaces Spaces
	// Keys and Bytes are the quotas of each workspace, and of each implementation's keys
	// outside workspaces. Zero means no limit.
	Keys, Bytes int64
	// SharedScopes makes all implementations share the scopes GLOBAL and WORKSPACE.
	SharedScopes bool
	// Isolate denies the scopes GLOBAL and USER, which all workspaces share, to a principal that is confined to some.
	Isolate bool
	// CheckpointTTL is the lifetime of a checkpoint that requests the default. Zero means no expiry.
	CheckpointTTL time.Duration
	Logger        *slog.Logger
}

// Service runs key-value requests. It is safe for concurrent use, and its operations are
// atomic across gateways.
type Service struct {
	o     Options
	stats Stats

	warnings loglimit.Limiter // limits warnOfLapsedRule
}

// New returns a service. It starts nothing.
func New(o Options) *Service {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return &Service{o: o}
}

// Jobs returns the job that removes expired keys. Each run removes a bounded batch, so every
// gateway takes part.
func (s *Service) Jobs() []maintenance.Job {
	return []maintenance.Job{{Name: "expire keys", Every: 30 * time.Second, Jitter: 10 * time.Second, Run: s.expire}}
}

func (s *Service) expire(ctx context.Context) error {
	_, err := s.o.Store.ExpireKV(ctx)
	return err
}

// Failure converts an error to the client's KV_ERROR, with the original code in the details.
func Failure(err *wireerr.Error) *wireerr.Error {
	e := wireerr.New(wireerr.KVError, "%s", err.Message).With("code", string(err.Code))
	e.Retryable, e.RetryAfter = err.Retryable, err.RetryAfter
	for k, v := range err.Details {
		e = e.With(k, v)
	}
	return e
}

// storeError converts an error of the store. If the outcome is unknown, only an idempotent
// request is retryable.
func (s *Service) storeError(what string, err error, idempotent bool) *wireerr.Error {
	if e, ok := errors.AsType[*wireerr.Error](err); ok {
		return e
	}
	switch {
	case errors.Is(err, store.ErrText):
		return wireerr.New(wireerr.InvalidArgument, "a string contains a zero byte")
	case errors.Is(err, store.ErrFull):
		return wireerr.New(wireerr.QuotaExceeded, "the quota of keys or bytes is reached")
	}
	s.o.Logger.Debug("key-value request failed", "what", what, "error", err)
	e := wireerr.New(wireerr.Unavailable, "the key-value store is temporarily unavailable").After(time.Second)
	if errors.Is(err, store.ErrUncertain) {
		e.Message = "the database response was lost: the change may or may not have taken effect"
		e = e.With("outcome", "unknown")
		e.Retryable = idempotent
		if !idempotent {
			e.RetryAfter = 0
		}
	}
	return e
}
