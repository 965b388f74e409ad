//go:build release

package compose

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"
	"github.com/a2aproject/a2a-go/v2/a2aclient/agentcard"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const (
	agentPath = "/a2a/ag/demo/shout/1"
	cardPath  = agentPath + "/.well-known/agent-card.json"
)

func TestCompose(t *testing.T) {
	p := newProject(t)
	first := p.clone(t)
	first.run(t, "docker", "version")
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(first.try("docker", "compose", "--profile", "demo", "logs", "--tail", "20"))
		}
		first.compose(t, "--profile", "demo", "down", "--volumes")
		first.run(t, "docker", "image", "rm", "--force", p.image())
	})
	if !t.Run("a fresh clone runs the demo", func(t *testing.T) { testDemo(t, first) }) {
		return
	}
	t.Log("\n" + first.compose(t, "images"))

	t.Run("the stack serves calls", func(t *testing.T) { testCalls(t, first) })
	t.Run("a second up restarts no server", func(t *testing.T) {
		before := first.compose(t, "ps", "--quiet")
		if first.compose(t, "--profile", "demo", "up", "--wait"); first.compose(t, "ps", "--quiet") != before {
			t.Error("the containers have changed")
		}
	})
	t.Run("a second clone adopts the secrets and the data", func(t *testing.T) {
		first.compose(t, "--profile", "demo", "down")
		second := p.clone(t)
		if second.compose(t, "up", "--wait"); second.signingKey(t) != first.signingKey(t) {
			t.Error("the signing keys differ")
		}
		testCalls(t, second)
	})
	t.Run("other secrets fail with the cause", func(t *testing.T) {
		first.compose(t, "down")
		other := p.clone(t)
		other.run(t, "scripts/secrets.sh", "deploy/secrets")
		if _, err := other.try("docker", "compose", "up", "--wait"); err == nil || !strings.Contains(err.Error(), `"check-postgres-password" didn't complete`) {
			t.Errorf("up returns %v", err)
		}
		if log := other.compose(t, "logs", "check-postgres-password"); !strings.Contains(log, "password authentication failed") || !strings.Contains(log, "down --volumes") {
			t.Errorf("the log is %s", log)
		}
		first.compose(t, "down")
		first.compose(t, "up", "--wait")
		testCalls(t, first)
	})
	t.Run("the broker syncs as .env says", func(t *testing.T) { testBrokerSync(t, first) })
	t.Run("all commands read the configuration file", func(t *testing.T) { testConfiguration(t, first) })
	t.Run("the image runs dev", func(t *testing.T) { testDev(t, first) })
}

func testBrokerSync(t *testing.T, c clone) {
	succeeds := func(line string) bool {
		_, err := c.try("docker", "compose", "exec", "-T", "--workdir", "/var/lib/rabbitmq", "rabbitmq", "sh", "-c", line)
		return err == nil
	}
	expect := func(message string, attribute bool) {
		if log := c.compose(t, "logs", "rabbitmq"); !strings.Contains(log, "start.sh: "+message) {
			t.Errorf("the broker's log lacks %q:\n%s", message, log)
		}
		if has := succeeds("lsattr mnesia/*/stream/*/*.segment | grep '^[^ ]*S'"); has != attribute {
			t.Errorf("%s: the segments have the attribute: %t", message, has)
		}
	}
	expect("syncing each write", true)

	c.run(t, "sh", "-c", "echo AETHER_BROKER_SYNC=off >.env")
	c.compose(t, "up", "--wait", "rabbitmq", "gateway-1", "gateway-2")
	expect("not syncing", false)
}

type bearer string

func (b bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer "+string(b))
	r.Close = true
	return http.DefaultTransport.RoundTrip(r)
}

// testCalls calls an agent on the host by gRPC and by A2A, and reads its card from inside the stack.
func testCalls(t *testing.T, c clone) {
	user, agent := c.gateway(t, "token create --kind user --user alice --workspace demo"), c.gateway(t, "token create --kind agent --workspace demo --impl shout --spec 1")
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	defer cancel()
	addr := fmt.Sprint("127.0.0.1:", c.grpc)
	shout, err := client.Connect(ctx, client.Options{Addr: addr, Identity: client.Agent("demo", "shout", "1"), Token: agent, Card: &client.Card{Name: "Shout"}})
	must(t, err)
	defer func() { must(t, shout.Close(ctx)) }()
	go func() {
		_ = shout.Serve(ctx, func(_ context.Context, call *client.Call) error { // it ends with the test
			_, err := fmt.Fprint(call, strings.ToUpper(call.Text))
			return err
		})
	}()
	alice, err := client.Connect(ctx, client.Options{Addr: addr, Identity: client.User("alice", "test"), Token: user})
	must(t, err)
	defer func() { must(t, alice.Close(ctx)) }()
	answer, err := alice.Call(ctx, shout.Address(), "hello")
	must(t, err)
	if text, err := answer.Text(ctx); text != "HELLO" {
		t.Errorf("the answer is %q, %v", text, err)
	}

	web := &http.Client{Transport: bearer(user)}
	card, err := agentcard.NewResolver(web).Resolve(ctx, fmt.Sprint("http://127.0.0.1:", c.http, cardPath))
	must(t, err)
	peer, err := a2aclient.NewFromCard(ctx, card, a2aclient.WithJSONRPCTransport(web))
	must(t, err)
	sent, err := peer.SendMessage(ctx, &a2a.SendMessageRequest{Message: a2a.NewMessage(a2a.MessageRoleUser, a2a.NewTextPart("by card"))})
	must(t, err)
	if task, ok := sent.(*a2a.Task); !ok || len(task.Artifacts) != 1 || task.Artifacts[0].Parts[0].Text() != "BY CARD" {
		t.Errorf("the A2A result is %+v", sent)
	}

	const inside = "http://balancer:8080"
	if got := c.compose(t, "exec", "-T", "balancer", "wget", "-qO-", "--header", "Authorization: Bearer "+user, inside+cardPath); !strings.Contains(got, inside+agentPath) {
		t.Errorf("the card inside the stack is %s", got)
	}
}

// testDev creates a workspace in a container, and finds it in the next one only if they share a volume.
func testDev(t *testing.T, c clone) {
	volume := c.name + "-dev"
	defer c.run(t, "docker", "volume", "rm", "--force", volume)
	inContainer := func(flags, command string) string {
		id := c.run(t, strings.Fields("docker run --detach --pull never "+flags+" "+c.image()+" dev")...)
		defer c.run(t, "docker", "rm", "--force", id)
		for deadline := time.Now().Add(testtier.HangGuard); !strings.Contains(c.run(t, "docker", "logs", id), "ready grpc="); time.Sleep(200 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("dev does not start:\n%s", c.run(t, "sh", "-c", "docker logs "+id+" 2>&1"))
			}
		}
		return c.run(t, strings.Fields("docker exec "+id+" /gateway workspace "+command)...)
	}
	inContainer("--volume "+volume+":/data", "create kept")
	for _, flags := range []string{"", "--volume " + volume + ":/data", "--volume " + volume + ":/.aether"} {
		if list := inContainer(flags, "list"); strings.Contains(list, "kept") != (flags != "") {
			t.Errorf("the workspaces with %q:\n%s", flags, list)
		}
	}
}
