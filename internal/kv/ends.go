package kv

import (
	"context"
	"errors"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// An agent's state keeps the end of each task of a group in a key, until the last task has ended. Only that join
// frees these keys, so a limit of keys could keep it from ever running. The workspace's storage quota bounds them.

// account returns the account that the operation's key counts against.
func (o *Operation) account() store.KVAccount {
	if workspace := o.place.space.Workspace; workspace != "" && strings.HasPrefix(o.op.GetKey(), store.KVEndsPrefix) {
		return store.KVAccount{Writer: workspace}
	}
	account := o.place.account
	account.Keys, account.Bytes = o.s.o.Keys, o.s.o.Bytes
	return account
}

// isEndsPrefix reports whether a text is the prefix of one group's ends.
func isEndsPrefix(text string) bool {
	rest, ok := strings.CutPrefix(text, store.KVEndsPrefix)
	return ok && strings.HasSuffix(rest, "/")
}

// deleteEnds runs DELETE_ENDS. An agent also sends it before its first group, to learn whether it may start one:
// release 1.0.0 omits the idempotency key from the message about a task's end.
func (o *Operation) deleteEnds(ctx context.Context) (*aetherv1.KVResponse, *wireerr.Error) {
	err := o.s.o.Store.RequireFinal(ctx, store.VersionDeadLetters, "a group of tasks")
	if notFinal, ok := errors.AsType[*store.NotFinalError](err); ok {
		return nil, wireerr.New(wireerr.NotImplemented, "%v", notFinal)
	}
	if err == nil {
		err = o.s.o.Store.DeleteKVPrefix(ctx, o.place.space, o.op.GetKey())
	}
	if err != nil {
		return nil, o.s.storeError("DELETE_ENDS", err, true)
	}
	return &aetherv1.KVResponse{Success: true}, nil
}
