//go:build integration

package session_test

import (
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// A non-unique task keeps its id when it resumes after a lost connection. A new id would strand its
// backlog.
func TestTaskResumesItsId(t *testing.T) {
	t.Parallel()
	p := newPair(t)
	token := p.g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "job"})
	init := func(resume string) *aetherv1.InitConnection {
		return &aetherv1.InitConnection{
			Identity:        &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "job"}},
			Delivery:        &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
			ResumeSessionId: resume,
		}
	}
	task := gatewaytest.MustDial(t, p.g.Addr, token, init(""))
	first, id := task.Ack.GetSessionId(), task.Ack.GetAssignedId()
	if err := task.Leave(); err == nil {
		t.Fatal("the stream ended without a status")
	}
	p.user.Send(gatewaytest.Chat("ta::w::job::"+id, "mail", "r"))
	p.user.Receipt()
	other := gatewaytest.MustDial(t, p.g.Addr, token, init("somebody-else"))
	if other.Ack.GetAssignedId() == id {
		t.Fatal("another client got the task's id")
	}
	task = gatewaytest.MustDial(t, p.g.Addr, token, init(first))
	if got := task.Ack.GetAssignedId(); got != id {
		t.Fatalf("it is %s, was %s", got, id)
	}
	expectPayloads(t, task, "mail")
}

func TestOnlyItsResumeSecretProvesATaskAddress(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	dial := func(implementation, secret string) (*gatewaytest.Peer, error) {
		return gatewaytest.Dial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: implementation}), &aetherv1.InitConnection{
			Identity:   &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: implementation}},
			Extensions: []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}}, ResumeSecret: secret,
		})
	}
	visit := func(implementation, secret string) *aetherv1.ConnectionAck {
		t.Helper()
		p, err := dial(implementation, secret)
		if err != nil {
			t.Fatal(err)
		}
		_ = p.Leave() // the end of the stream
		return p.Ack
	}
	first := visit("job", "")
	id, secret := first.GetAssignedId(), first.GetResumeSecret()
	if again := visit("job", secret); again.GetAssignedId() != id || again.GetResumeSecret() != secret {
		t.Errorf("with its secret the task is %s, was %s", again.GetAssignedId(), id)
	}
	for _, other := range [][2]string{{"job", ""}, {"job", id}, {"job", secret + "x"}, {"other", secret}} {
		if visit(other[0], other[1]).GetAssignedId() == id {
			t.Errorf("implementation %s got the id with another proof", other[0])
		}
	}
	if _, err := dial("job", "short"); status.Code(err) != codes.InvalidArgument {
		t.Errorf("a secret that no gateway issued: %v", err)
	}
}
