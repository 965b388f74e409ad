package mainjob

import (
	"context"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == agentArgument {
		runAgent()
		return
	}
	if len(os.Args) == 2 && os.Args[1] == customerArgument {
		if err := runCustomerAgent(); err != nil {
			log.Fatal(err)
		}
		return
	}
	testtier.Parallel(4)
	os.Exit(testservices.Main(m))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// site is a directory in which `gateway dev` runs, with its workspace demo.
type site struct {
	t       *testing.T
	ctx     context.Context
	dir     string
	gateway *testservices.RunningGateway
}

func newSite(t *testing.T) *site {
	t.Helper()
	s := &site{t: t, dir: t.TempDir()}
	s.start()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	t.Cleanup(cancel)
	s.ctx = ctx
	return s
}

func (s *site) start() {
	s.t.Helper()
	s.gateway = testservices.StartGateway(s.t, testservices.Command(s.dir, []string{"AETHER_OPS_ADDR=off"}, testservices.Gateway(s.t), "dev"))
}

// crash kills the gateway with SIGKILL, and starts another one on the same data.
func (s *site) crash() {
	s.t.Helper()
	s.gateway.Kill()
	s.start()
}

// command prepares a command of the gateway program.
func (s *site) command(args ...string) *exec.Cmd {
	return testservices.Command(s.dir, []string{"AETHER_ADDR=" + s.gateway.GRPC}, testservices.Gateway(s.t), args...)
}

// token creates a token for the workspace demo, with further flags such as "--kind user --user alice".
func (s *site) token(flags string) string {
	s.t.Helper()
	create := s.command(strings.Fields("token create --workspace demo " + flags)...)
	var complaint strings.Builder
	create.Stderr = &complaint
	token, err := create.Output()
	if err != nil {
		s.t.Fatalf("token create %s: %v\n%s", flags, err, &complaint)
	}
	return strings.TrimSpace(string(token))
}

// connect connects a client with a new token until the test ends.
func (s *site) connect(tokenFlags string, options client.Options) *client.Client {
	s.t.Helper()
	options.Addr, options.Token = s.gateway.GRPC, s.token(tokenFlags)
	c, err := client.Connect(s.ctx, options)
	must(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(s.ctx) }) // the context has ended by then, so it does not wait
	return c
}

func (s *site) user(name string) *client.Client {
	s.t.Helper()
	return s.connect("--kind user --user "+name, client.Options{Identity: client.User(name, "tab"), Workspace: "demo"})
}

func (s *site) agent(name string, options client.Options) *client.Client {
	s.t.Helper()
	options.Identity = client.Agent("demo", name, "1")
	return s.connect("--kind agent --spec 1 --impl "+name, options)
}

func (s *site) worker(pool string, options client.Options) *client.Client {
	s.t.Helper()
	options.Identity = client.Task("demo", pool)
	return s.connect("--kind task --impl "+pool, options)
}

func (s *site) send(from *client.Client, to, text string, options ...client.SendOption) {
	s.t.Helper()
	_, err := from.Send(s.ctx, to, []byte(text), options...)
	must(s.t, err)
}

// expect acknowledges the next message of a client, which must have this source and text.
func (s *site) expect(receiver *client.Client, source, text string) *client.Message {
	s.t.Helper()
	m, err := receiver.Receive(s.ctx)
	if err != nil {
		s.t.Fatalf("%s did not get %q: %v", receiver.Address(), text, err)
	}
	if m.Source != source || string(m.Payload) != text {
		s.t.Fatalf("%s got %q from %s, want %q from %s", receiver.Address(), m.Payload, m.Source, text, source)
	}
	m.Ack()
	return m
}

// next returns the next value of a channel.
func next[T any](s *site, what string, values <-chan T) (value T) {
	s.t.Helper()
	select {
	case value = <-values:
	case <-s.ctx.Done():
		s.t.Fatalf("still waiting for %s", what)
	}
	return value
}
