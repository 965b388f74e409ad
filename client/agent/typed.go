package agent

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
)

// The gateway's limits on the wait of a tracked send, and on the bytes of a task's idempotency key.
const (
	maxTracking = time.Hour
	maxTaskKey  = 256
)

// Send is [client.Client.Send] with a subject, and with a value as its JSON payload.
func Send(ctx context.Context, c *client.Client, to, subject string, value any, opts ...client.SendOption) (client.Receipt, error) {
	payload, err := encode("payload", value)
	if err != nil {
		return client.Receipt{}, err
	}
	return c.Send(ctx, to, payload, append([]client.SendOption{client.WithSubject(subject)}, opts...)...)
}

// Request sends a value as JSON, waits for the reply until ctx ends, and decodes it.
// A handler's [client.Drop] ends the wait, with [client.CodeNoReply] and the handler's reason.
func Request[R any](ctx context.Context, c *client.Client, to, subject string, value any, opts ...client.SendOption) (R, error) {
	var none R
	payload, err := encode("payload", value)
	if err != nil {
		return none, err
	}
	tracking := maxTracking // a gateway of release 1.0.0 reports a drop only for a tracked request
	if deadline, ok := ctx.Deadline(); ok {
		tracking = min(max(time.Until(deadline), time.Second), maxTracking)
	}
	own := []client.SendOption{client.WithSubject(subject), client.WithFirst(tracking)}
	m, err := c.Request(ctx, to, payload, append(own, opts...)...)
	if err != nil {
		return none, err
	}
	return decode[R]("reply", m.Payload)
}

// CreateTask is [client.Client.CreateTask] with a value as the JSON payload. The idempotency key may have any
// length.
func CreateTask(ctx context.Context, c *client.Client, spec client.TaskSpec, value any) (id string, err error) {
	if spec.Payload, err = encode("payload", value); err != nil {
		return "", err
	}
	if len(spec.Key) > maxTaskKey {
		ctx = taskkey.Shortened(ctx, spec.Key)
		spec.Key = fmt.Sprintf("%x", sha256.Sum256([]byte(spec.Key)))
	}
	return c.CreateTask(ctx, spec)
}

// Put is [client.Keys.Put] for a value that is stored as JSON.
func Put(ctx context.Context, keys *client.Keys, key string, value any, ttl time.Duration) error {
	stored, err := encode("value", value)
	if err != nil {
		return err
	}
	return keys.Put(ctx, key, stored, ttl)
}

// Get is [client.Keys.Get] for a value that is stored as JSON. A missing one is [client.CodeNotFound].
func Get[T any](ctx context.Context, keys *client.Keys, key string) (value T, err error) {
	stored, err := keys.Get(ctx, key)
	if err != nil {
		return value, err
	}
	if len(stored) == 0 {
		return value, &client.Error{Code: client.CodeNotFound, Message: fmt.Sprintf("the stored key %q has no value", key)}
	}
	return decode[T]("value", stored)
}

func encode(what string, value any) ([]byte, error) {
	data, err := json.Marshal(value)
	if err != nil {
		return nil, invalid("the %s cannot be encoded: %v", what, err)
	}
	return data, nil
}

func decode[T any](what string, data []byte) (T, error) {
	var value, none T
	if _, needsNothing := any(value).(struct{}); needsNothing && len(data) == 0 {
		return none, nil
	}
	if err := json.Unmarshal(data, &value); err != nil {
		return none, invalid("the %s cannot be decoded as %v: %v", what, reflect.TypeFor[T](), err)
	}
	return value, nil
}

func invalid(format string, args ...any) error {
	return &client.Error{Code: client.CodeInvalidArgument, Message: fmt.Sprintf(format, args...)}
}
