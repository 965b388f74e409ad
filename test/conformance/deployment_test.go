package conformance

import (
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// deployment is one `gateway dev`, or one or two `gateway serve`.
type deployment struct {
	keyFile  string
	env      []string
	gateways []*gateway
	// single starts the gateway of a scenario that needs its own.
	single starter
}

type starter func(t *testing.T, settings ...string) *deployment

type gateway struct {
	*testservices.Child
	name, grpc, http string
	env, args        []string
}

func newDeployment(t *testing.T, settings ...string) *deployment {
	d := &deployment{keyFile: testkey.File(t, testkey.New()), single: startDev}
	d.env = append([]string{"AETHER_JWT_KEY_FILE=" + d.keyFile, "AETHER_OPS_ADDR=off", "AETHER_FILES_MAX_SIZE=1000000", "AETHER_LOG_LEVEL=warn", "AETHER_WORKSPACES_AUTO_CREATE=true"}, settings...)
	d.env = append(d.env, "AETHER_SESSION_INIT_TIMEOUT="+longestWait.String()) // a driver may be slow
	return d
}

func startDev(t *testing.T, settings ...string) *deployment {
	d := newDeployment(t, settings...)
	d.startGateway(t, "dev", "dev", "--data-dir", t.TempDir())
	return d
}

// startOnDirectory starts one `gateway serve` without RabbitMQ.
func startOnDirectory(t *testing.T, settings ...string) *deployment {
	d := newDeployment(t, settings...)
	d.single = startOnDirectory
	d.startGateway(t, "single", "serve", "--migrate", "--data-dir", t.TempDir())
	return d
}

// startOnPostgres is [startOnDirectory] with the store in PostgreSQL.
func startOnPostgres(t *testing.T, settings ...string) *deployment {
	d := startOnDirectory(t, append(slices.Clone(settings), "AETHER_POSTGRES_URL="+testservices.Postgres(t).URL())...)
	d.single = startOnPostgres
	return d
}

// startCluster starts two gateways on RabbitMQ, PostgreSQL and Redis.
func startCluster(t *testing.T, settings ...string) *deployment {
	d := newDeployment(t, "AETHER_STREAMS_PARTITIONS=2", "AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL(),
		"AETHER_POSTGRES_URL="+testservices.Postgres(t).URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL())
	d.env = append(d.env, settings...)
	runGateway(t, d.env, "migrate", "up")
	d.startGateway(t, "a", "serve")
	d.startGateway(t, "b", "serve")
	return d
}

func (d *deployment) startGateway(t *testing.T, name string, args ...string) {
	g := &gateway{name: name, env: append(slices.Clone(d.env), "AETHER_INSTANCE_ID="+name)}
	g.grpc, g.http = testservices.FreeAddr(t), testservices.FreeAddr(t)
	g.env = append(g.env, "AETHER_HTTP_PUBLIC_URL=http://"+g.http)
	g.args = slices.Concat([]string{testservices.Gateway(t)}, args, []string{"--grpc-addr", g.grpc, "--http-addr", g.http})
	d.gateways = append(d.gateways, g)
	g.start(t)
}

// restart sends SIGTERM, and starts a new process with the same ports and data.
func (g *gateway) restart(t *testing.T) {
	must(t, g.Stop(syscall.SIGTERM))
	g.start(t)
}

func (g *gateway) start(t *testing.T) {
	g.Child = testservices.Background(t, testservices.Command(t.TempDir(), g.env, g.args[0], g.args[1:]...))
	must(t, g.Await("the readiness", func() bool { return testservices.Ready(g.http, 5*time.Second) }))
}

func runGateway(t *testing.T, env []string, args ...string) string {
	t.Helper()
	out, err := testservices.Command(t.TempDir(), env, testservices.Gateway(t), args...).CombinedOutput()
	if err != nil {
		t.Fatalf("gateway %s: %v\n%s", args[0], err, out)
	}
	return string(out)
}

// operate runs a command as an operator, and returns its output.
func (d *deployment) operate(t *testing.T, args ...string) string {
	t.Helper()
	token := d.mint(t, auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}, ExpiresAt: time.Now().Add(time.Hour)})
	return runGateway(t, []string{"AETHER_ADDR=" + d.gateways[0].grpc, "AETHER_TOKEN=" + token}, append(args, "--timeout", "1m")...)
}

// token returns a token for an identity in a workspace.
func (d *deployment) token(t *testing.T, identity, workspace string, expires time.Time) string {
	c := auth.Claims{Workspaces: []string{workspace}, IssuedAt: time.Now(), ExpiresAt: expires}
	switch part := strings.Split(identity, "::"); part[0] {
	case "ag":
		c.Kind, c.Impl, c.Spec = auth.KindAgent, part[2], append(part, "*")[3]
	case "sv":
		c.Kind, c.Impl, c.Spec = auth.KindService, part[1], "*"
	case "ta":
		c.Kind, c.Impl = auth.KindTask, part[2]
	case "us":
		c.Kind, c.User = auth.KindUser, part[1]
	case "orc":
		c.Kind, c.Impl, c.Spec = auth.KindOrchestrator, part[1], part[2]
	}
	return d.mint(t, c)
}

func (d *deployment) mint(t *testing.T, c auth.Claims) string {
	t.Helper()
	keys, err := auth.LoadKeyFiles(d.keyFile)
	must(t, err)
	token, err := auth.Mint(keys.First(), c)
	must(t, err)
	return token
}
