package create

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Release 1.0.0 has stored a digest of the whole request as a task's shared key. A request that finds such a digest
// takes it, and so does every request until the database is finalised, because a gateway of that release finds no other.

// earlierKeysInterval is how long a gateway relies on an [earlierKeys]. After the finalisation, only a request that was
// in flight at that moment can still add such a key.
const earlierKeysInterval = time.Second

// earlierKeys says whether a finalised store had any result of [requestDigest] at a time.
type earlierKeys struct {
	remain bool
	readAt time.Time
}

// earlierDigest returns the result of digest if the request must take it as its shared key, and otherwise "".
func (s *Service) earlierDigest(ctx context.Context, final bool, digest func() string) (string, *wireerr.Error) {
	if !final {
		return digest(), nil
	}
	remain, err := s.earlierKeysRemain(ctx)
	if err != nil || !remain {
		return "", s.o.Errors.Rejection(err)
	}
	key := digest()
	stored, err := s.o.Store.HasSharedKey(ctx, key)
	if err != nil || !stored {
		return "", s.o.Errors.Rejection(err)
	}
	return key, nil
}

// earlierKeysRemain saves each creation a round trip once the last key of the earlier form has expired.
func (s *Service) earlierKeysRemain(ctx context.Context) (bool, error) {
	now := s.o.Now()
	if known := s.earlierKeys.Load(); known != nil && now.Sub(known.readAt) < earlierKeysInterval {
		return known.remain, nil
	}
	first, err := s.o.Store.FirstSharedKey(ctx)
	if err != nil {
		return false, err
	}
	remain := first != "" && !strings.HasPrefix(first, keyPrefix)
	s.earlierKeys.Store(&earlierKeys{remain: remain, readAt: now})
	return remain, nil
}

// concernsProcess reports whether a request names its sender as the task's worker, its launcher or the receiver of its end.
func concernsProcess(r *aetherv1.CreateTaskRequest) bool {
	return r.GetAssignmentMode() == aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN || r.GetTargetIdentity() != "" || r.GetNotify()
}

// requestDigest returns the shared key of release 1.0.0. It is stored, so its form must never change.
func requestDigest(owner string, t *store.Task, spec *store.Spec, subject store.TaskGrant) string {
	h := sha256.New()
	fmt.Fprintf(h, "%+q", []string{
		owner, t.Workspace, t.IdempotencyKey, t.Type, t.Target, t.Implementation, t.ContextID, spec.Viewer, subject.SubjectType, subject.SubjectID,
	})
	fmt.Fprintf(h, "%+q", sortedSet(spec.Watchers))
	for _, m := range []map[string]string{spec.Metadata, spec.Overrides} {
		for _, name := range slices.Sorted(maps.Keys(m)) {
			fmt.Fprintf(h, "%+q%+q", name, m[name])
		}
		fmt.Fprint(h, ";")
	}
	fmt.Fprint(h, completionText(spec.Done), ";")
	h.Write(t.Payload)
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:18])
}
