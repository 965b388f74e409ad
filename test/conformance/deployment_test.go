//go:build integration

package conformance

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// deployment is one `gateway dev`, or one or two `gateway serve`.
type deployment struct {
	gateways []*testgateway.Gateway
	// single starts the gateway of a scenario that needs its own.
	single starter
}

type starter func(t *testing.T, settings ...string) *deployment

func configure(t *testing.T, settings ...string) testgateway.Deployment {
	// The scenarios read, as users, what each SDK reports of a handler's error.
	d := testgateway.New(t, "AETHER_FILES_MAX_SIZE=1000000", "AETHER_LOG_LEVEL=warn", "AETHER_TASKS_HIDE_ERRORS=false").With(settings...)
	return d.With("AETHER_SESSION_INIT_TIMEOUT=" + longestWait.String()) // a driver may be slow
}

func startDeployment(t *testing.T, single starter, gateways ...*testgateway.Gateway) *deployment {
	for _, g := range gateways {
		g.Env = append(g.Env, "AETHER_HTTP_PUBLIC_URL=http://"+g.HTTP)
	}
	testgateway.StartAll(t, gateways...)
	return &deployment{gateways: gateways, single: single}
}

func startDev(t *testing.T, settings ...string) *deployment {
	d := configure(t, settings...).With("AETHER_INSTANCE_ID=dev")
	return startDeployment(t, startDev, d.NewGateway(t, "dev", "--data-dir", t.TempDir()))
}

// startOnDirectory starts one `gateway serve` without RabbitMQ.
func startOnDirectory(t *testing.T, settings ...string) *deployment {
	d := configure(t, settings...).With("AETHER_INSTANCE_ID=single")
	return startDeployment(t, startOnDirectory, d.NewGateway(t, "serve", "--migrate", "--data-dir", t.TempDir()))
}

// startOnPostgres is [startOnDirectory] with the store in PostgreSQL.
func startOnPostgres(t *testing.T, settings ...string) *deployment {
	d := startOnDirectory(t, append(slices.Clone(settings), "AETHER_POSTGRES_URL="+testservices.Postgres(t).URL())...)
	d.single = startOnPostgres
	return d
}

// startCluster starts two gateways on RabbitMQ, PostgreSQL and Redis.
func startCluster(t *testing.T, settings ...string) *deployment {
	d := configure(t, testgateway.Servers(t)...).With("AETHER_STREAMS_PARTITIONS=2").With(settings...)
	return startDeployment(t, startDev, d.NewCluster(t)...)
}

// operate runs a command as an operator, and returns its output.
func (d *deployment) operate(t *testing.T, args ...string) string {
	t.Helper()
	return d.gateways[0].Operator(t).Expect(t, 0, append(args, "--timeout", "1m")...)
}

// token returns a token for an identity in a workspace.
func (d *deployment) token(t *testing.T, identity, workspace string, expires time.Time, roles ...string) string {
	c := auth.Claims{Workspaces: []string{workspace}, IssuedAt: time.Now(), ExpiresAt: expires, Roles: roles}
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
	return d.gateways[0].Token(t, c)
}
