package session

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"

	"github.com/google/uuid"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A resume secret has minSecret to maxSecret bytes.
const minSecret, maxSecret = 26, 128

// assignTaskID gives a non-unique task its id, which is that in its task token if it has one.
func (m *Manager) assignTaskID(ctx context.Context, s *Session, id auth.Identity, init *aetherv1.InitConnection, credential *auth.Credential) (auth.Identity, error) {
	var err error
	id.Specifier = credential.Run.Specifier
	if id.Specifier == "" {
		mark := ""
		if credential.Kind == auth.KindAgent {
			mark = address.ReplicaMark
		}
		id.Specifier, s.launch.resumeSecret, err = m.taskID(ctx, id, mark, init, s.negotiated(extensionTasks))
		if err != nil {
			return id, err
		}
	} else if _, err := credential.Bind(id); err != nil { // a task token is no credential of the agent
		return id, auth.Status(err).Err()
	}
	a, err := address.Task(id.Workspace, id.Implementation, id.Specifier)
	if err != nil {
		return id, status.Error(codes.InvalidArgument, "the task's address would be too long")
	}
	s.principal.Address, s.assignedID = a, id.Specifier
	return id, nil
}

// taskID returns the id that a resume secret proves, or that of the resumed session, or a new one.
// A new id has a secret if the client negotiated the tasks extension. The id starts with mark, which
// is empty or [address.ReplicaMark].
func (m *Manager) taskID(ctx context.Context, id auth.Identity, mark string, init *aetherv1.InitConnection, negotiated bool) (specifier, secret string, err error) {
	if secret := init.GetResumeSecret(); negotiated && secret != "" {
		if len(secret) < minSecret || len(secret) > maxSecret {
			return "", "", status.Error(codes.InvalidArgument, "resume_secret was not issued by a gateway")
		}
		return mark + idOfSecret(id, secret), secret, nil
	}
	specifier, err = m.resumedTaskID(ctx, id, resumeID(init))
	if err != nil || specifier != "" && address.IsReplicaID(specifier) == (mark != "") {
		return specifier, "", err
	}
	if negotiated {
		secret = rand.Text()
		return mark + idOfSecret(id, secret), secret, nil
	}
	u, err := uuid.NewV7()
	if err != nil {
		return "", "", status.Error(codes.Internal, "cannot generate an id")
	}
	return mark + u.String(), "", nil
}

// idOfSecret derives a task's id from its resume secret with a one-way function.
// Every gateway can thus check the secret without shared state, whatever was
// restarted or lost.
func idOfSecret(id auth.Identity, secret string) string {
	const version = 8 // a custom UUID, which cannot equal a random one
	return uuid.NewHash(sha256.New(), uuid.Nil, []byte(id.Workspace+"\x00"+id.Implementation+"\x00"+secret), version).String()
}

// resumedTaskID returns the id of a session that presence remembers as a task of
// the same pool; otherwise it is empty.
func (m *Manager) resumedTaskID(ctx context.Context, id auth.Identity, resume string) (string, error) {
	if resume == "" {
		return "", nil
	}
	old, err := m.o.Presence.Find(ctx, resume)
	switch {
	case err == nil:
		a, err := address.Parse(old.Names[0])
		if err == nil && a.Prefix() == address.PrefixTask && a.Workspace() == id.Workspace && a.Implementation() == id.Implementation {
			return a.Specifier(), nil
		}
	case !errors.Is(err, presence.ErrNotFound) && !errors.Is(err, presence.ErrInvalid):
		// A new id would leave its backlog at an address without a consumer.
		m.o.Logger.Warn("a session to resume could not be looked up", "error", err)
		return "", errNoLease(err)
	}
	return "", nil
}
