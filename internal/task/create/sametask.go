package create

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// trait is a part of a request that must be equal in all requests with one idempotency key.
type trait struct {
	name, value string
	// computed marks a trait that another run of a handler may compute differently.
	computed bool
}

// traitsOf returns the traits of a drafted or a stored task. A stored fingerprint depends on their values and their order.
func traitsOf(t *store.Task, spec *store.Spec, subject store.TaskGrant, payload []byte) []trait {
	sum := sha256.Sum256(payload)
	return []trait{
		{name: "type", value: t.Type},
		{name: "target", value: workerOf(t, spec)},
		{name: "viewer", value: spec.Viewer},
		{name: "context", value: t.ContextID},
		{name: "completion event", value: completionText(spec.Done)},
		{name: "set of launch parameters", value: parametersText(spec.Overrides)},
		{name: "value of notify", value: strconv.FormatBool(spec.Notify)},
		{name: "grant's subject", value: subject.SubjectType + " " + subject.SubjectID},
		{name: "list of watchers", value: string(appendQuoted(nil, sortedSet(spec.Watchers)...)), computed: true},
		{name: "payload", value: string(sum[:]), computed: true},
	}
}

// parametersText returns the same text for equal launch parameters.
func parametersText(parameters map[string]string) string {
	if len(parameters) == 0 {
		return "map[]" // as below, and most tasks have none
	}
	return fmt.Sprintf("%+q", parameters)
}

// workerOf returns the identity or the pool's implementation that runs a task. It does not change when a creator's own
// task outlives its process.
func workerOf(t *store.Task, spec *store.Spec) string {
	switch t.Mode {
	case store.TaskPool:
		return t.Implementation
	case store.TaskSelf:
		if creator, _ := address.Parse(t.Creator); spec.Outlives != nil && creator.Prefix() == address.PrefixTask {
			return creator.Implementation()
		}
		return t.Creator
	default:
		return t.Target
	}
}

// fingerprintOf returns what stays of the traits when their task is deleted: a digest of those that are not computed,
// a dot, and a digest of all. The computed traits must be the last.
func fingerprintOf(traits []trait) string {
	all, fixedBytes := make([]byte, 0, 256), 0
	for _, t := range traits {
		all = strconv.AppendInt(all, int64(len(t.value)), 10)
		all = append(append(all, ':'), t.value...)
		if !t.computed {
			fixedBytes = len(all)
		}
	}
	ofFixed, ofAll := sha256.Sum256(all[:fixedBytes]), sha256.Sum256(all)
	return base64.RawURLEncoding.EncodeToString(ofFixed[:6]) + "." + base64.RawURLEncoding.EncodeToString(ofAll[:6])
}

// sameTask rejects a request whose idempotency key belongs to a different task. Beside release 1.0.0, whose SDKs
// cannot mark the key of a handler's work, it only logs that.
func (s *Service) sameTask(ctx context.Context, n *creation) *wireerr.Error {
	difference, err := s.difference(ctx, n)
	if err != nil || difference == "" {
		return s.o.Errors.Rejection(err)
	}
	switch final, rejected := s.isFinal(ctx); {
	case rejected != nil:
		return rejected
	case final:
		return wireerr.New(wireerr.KeyReused, "the idempotency key belongs to the task %s, which %s; give each task its own key", n.stored.ID, difference)
	case s.mayWarn(n.task.Workspace, n.task.Creator):
		s.o.Logger.Warn("a task is not created, because its idempotency key belongs to another; after `gateway migrate finalize`, such a request is rejected",
			"creator", n.task.Creator, "workspace", n.task.Workspace, "first_task", n.stored.ID, "difference", difference)
	}
	return nil
}

// difference says how the earlier task differs from the requested one, as the predicate of a sentence, or returns "".
func (s *Service) difference(ctx context.Context, n *creation) (string, error) {
	first, t, ofWork := &n.stored, n.task, n.request.GetIdempotencyKeyOfWork()
	firstSpec, spec := &first.Spec, &t.Spec
	if first.IsCall() {
		return "is a call", nil
	}
	if first.OnlyKeyRemains() {
		if sameFingerprint(firstSpec.Fingerprint, spec.Fingerprint, ofWork) {
			return "", nil
		}
		return "had other content, and has completed", nil
	}
	payload := t.Payload
	if !ofWork {
		var err error
		payload, err = s.o.Store.TaskPayload(ctx, first.ID)
		if errors.Is(err, store.ErrNotFound) {
			return "", wireerr.New(wireerr.Unavailable, "the task with the idempotency key has just expired; repeat the request")
		}
		if err != nil {
			return "", err
		}
	}
	requested := traitsOf(t, spec, t.Grant, t.Payload)
	for i, stored := range traitsOf(first, firstSpec, first.Grant, payload) {
		if stored.value != requested[i].value && !(stored.computed && ofWork) {
			return "has another " + stored.name, nil
		}
	}
	if first.State == store.TaskCancelled && firstSpec.StartAtMS != spec.StartAtMS && !ofWork {
		return "had another start time, and is cancelled", nil
	}
	return "", nil
}

// sameFingerprint compares two results of [fingerprintOf]. Both are empty under the digest of a whole request.
func sameFingerprint(a, b string, ignoreComputed bool) bool {
	if ignoreComputed {
		a, _, _ = strings.Cut(a, ".")
		b, _, _ = strings.Cut(b, ".")
	}
	return a == b
}
