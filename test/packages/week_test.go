//go:build release

package packages

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The unchanged template runs on two gateways behind HAProxy. The scenario week.mjs plays the customers, asks
// this test for each fault, and checks the results. The short form has fewer customers and shorter timeouts.
func TestAppSurvivesABadWeek(t *testing.T) {
	testservices.NeedNode(t)
	testservices.Need(t, "make", "pgrep")
	t.Parallel()
	tokenTTL, leeway := testtier.Size(10*time.Second, 30*time.Second), testtier.Size(time.Second, 10*time.Second)
	settings := []string{quotaSetting + testtier.Size("16MiB", "64MiB"), "AETHER_AUTH_LEEWAY=" + leeway.String()}
	if !testtier.Long() {
		settings = append(settings, "AETHER_TASKS_GRACE_WINDOW=5s")
	}
	d := deployApp(t, tokenTTL, settings)

	d.play(t, "scenarios/week.mjs",
		fmt.Sprint("CUSTOMERS=", testtier.Size(4, 20)),
		fmt.Sprint("INVOICES=", testtier.Size(16, 60)),
		fmt.Sprint("OUTAGE_MS=", testtier.Size(0, 10_000)),
		fmt.Sprint("SLEEP_MS=", (tokenTTL+leeway).Milliseconds()),
	)
}

const quotaSetting = "AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE="

// appDeployment is the template, deployed as docs/guide/deploy.md describes it.
type appDeployment struct {
	project
	url      string
	broker   *testservices.Broker
	database *testservices.Database
	redis    *testservices.RedisServer
	gateways []*testgateway.Gateway
	opsAddrs []string
	balancer *testgateway.Balancer
	operator testgateway.Deployment
	// parts has the latest process of each target of make.
	parts map[string]*testservices.Child
}

func deployApp(t *testing.T, tokenTTL time.Duration, settings []string) *appDeployment {
	listen := testservices.FreeAddr(t)
	d := &appDeployment{project: newProject(t, testservices.Gateway(t), t.TempDir(), "app"), url: "http://" + listen, parts: map[string]*testservices.Child{}}
	run(t, d.dir, d.env, "make", "build")
	config := filepath.Join(d.dir, "gateway.yaml")
	must(t, os.WriteFile(config, []byte(strings.ReplaceAll(contentOf(t, config), "127.0.0.1:8000", listen)), 0o600))

	d.broker, d.database, d.redis = testservices.NewBroker(t), testservices.NewPostgres(t), testservices.Redis(t)
	cluster := testgateway.New(t, settings...).With(
		"AETHER_CONFIG="+config,
		"AETHER_WORKSPACES_AUTO_CREATE=false",
		"AETHER_RABBITMQ_STREAM_URL="+d.broker.URL(),
		"AETHER_POSTGRES_URL="+d.database.URL(),
		"AETHER_REDIS_URL="+d.redis.URL(),
	)
	d.gateways = cluster.NewCluster(t)
	for i, g := range d.gateways {
		d.opsAddrs = append(d.opsAddrs, testservices.FreeAddr(t))
		g.Deployment = g.With("AETHER_OPS_ADDR=" + d.opsAddrs[i])
	}
	testgateway.StartAll(t, d.gateways...)
	d.balancer = testgateway.StartHAProxy(t, contentOf(t, root+"/deploy/haproxy.cfg"), d.gateways[0], d.gateways[1])
	d.operator = d.gateways[0].Operator(t).With("AETHER_ADDR=" + d.gateways[0].GRPC + "," + d.gateways[1].GRPC)

	d.env = []string{
		"MAKEFLAGS=", "LISTEN=" + listen, "TOKEN_TTL=" + tokenTTL.String(),
		"AETHER_ADDR=" + d.balancer.GRPC, "AETHER_URL=http://" + d.balancer.HTTP, "AETHER_JWT_KEY_FILE=" + cluster.KeyFile(),
	}
	run(t, d.dir, d.env, "make", "setup")
	for _, part := range []string{"backend", "agents", "workers"} {
		d.startPart(t, part)
	}
	_, err := d.parts["backend"].FirstLine()
	must(t, err)
	return d
}

func (d *appDeployment) startPart(t *testing.T, target string) {
	d.parts[target] = testservices.Background(t, testservices.Command(d.dir, d.env, "make", target))
}

func (d *appDeployment) stopPart(t *testing.T, target string) {
	part := d.parts[target]
	part.Signal(syscall.SIGTERM)
	must(t, part.Await("the end", part.Ended))
}

// action is a request of the scenario.
type action struct {
	verb string
	// Index selects a gateway, and Identity a worker. Args are those of an operator's command.
	Index    int
	Identity string
	Args     []string

	result chan string
}

// play runs a scenario. It performs the scenario's actions on the test's goroutine, where they may end the test.
func (d *appDeployment) play(t *testing.T, scenario string, env ...string) {
	actions := make(chan action)
	control := testservices.HTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a := action{verb: strings.TrimPrefix(r.URL.Path, "/"), result: make(chan string, 1)}
		if err := json.NewDecoder(r.Body).Decode(&a); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		select {
		case actions <- a:
		case <-t.Context().Done():
		}
		select {
		case result := <-a.result:
			json.NewEncoder(w).Encode(result)
		case <-t.Context().Done():
		}
	}))
	t.Cleanup(control.Close)
	env = append(env, "CONTROL="+control.URL, "APP="+d.url, "SHOTS="+t.ArtifactDir(), "PATIENCE=120000")
	cmd := command(t.Context(), root+"/test/browser", env, "node", scenario)
	cmd.Stdout = t.Output()
	browser := testservices.Background(t, cmd)
	for {
		select {
		case a := <-actions:
			a.result <- d.perform(t, a)
		case <-browser.Done():
			must(t, browser.Wait())
			return
		}
	}
}

func (d *appDeployment) perform(t *testing.T, a action) (output string) {
	switch a.verb {
	case "run":
		return d.operator.Run(t, append(a.Args, "--timeout", "1m")...)
	case "stop-agents":
		d.stopPart(t, "agents")
	case "start-agents":
		d.startPart(t, "agents")
	case "stop-gateway":
		must(t, d.gateways[a.Index].Stop(syscall.SIGTERM))
	case "start-gateway":
		testgateway.StartAll(t, d.gateways[a.Index])
	case "kill-worker":
		d.killWorker(t, a.Identity)
	case "kill-broker":
		d.broker.Kill()
	case "start-broker":
		d.broker.Start()
	case "fill-quota":
		for _, g := range d.gateways {
			fillQuota(t, g)
		}
	case "await-full-quota":
		host := d.parts["agents"]
		must(t, host.Await("an agent's failure at the quota", func() bool { return strings.Contains(host.Log(), "storage quota") }))
	case "raise-quota":
		for _, g := range d.gateways {
			g.Deployment = g.With(quotaSetting + "1GiB")
			must(t, g.Restart(syscall.SIGTERM))
		}
	default:
		t.Fatalf("the scenario asks for the unknown action %q", a.verb)
	}
	return ""
}

// killWorker kills a child of the launchers, which are in the process group of `make workers`.
func (d *appDeployment) killWorker(t *testing.T, identity string) {
	launchers, _ := run(t, d.dir, nil, "pgrep", "-d", ",", "-g", strconv.Itoa(d.parts["workers"].PID()))
	workers, _ := run(t, d.dir, nil, "pgrep", "-x", "-P", launchers, "app")
	for worker := range strings.FieldsSeq(workers) {
		environment, _ := os.ReadFile("/proc/" + worker + "/environ") // an idle worker may have stopped
		if strings.Contains(string(environment), "AETHER_IDENTITY="+identity+"\x00") {
			pid, err := strconv.Atoi(worker)
			must(t, err)
			must(t, syscall.Kill(pid, syscall.SIGKILL))
			return
		}
	}
	t.Fatalf("no worker has the identity %s", identity)
}

// fillQuota leaves a gateway no room for new work, even after its next count. A count frees the room of the messages
// that were finished since the last one, and of those that the last one counted twice because they arrived during it.
func fillQuota(t *testing.T, g *testgateway.Gateway) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	defer cancel()
	claims := auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"live"}, Impl: "archive", Spec: "writer"}
	filler, err := client.Connect(ctx, client.Options{
		Addr: g.GRPC, Identity: client.Agent("live", "archive", "writer"), Token: g.Token(t, claims), WaitForLog: true, WaitForIdentity: testtier.HangGuard,
	})
	must(t, err)
	defer filler.Close(ctx)
	for sendUntilRejected(ctx, t, filler) > 0 {
		g.Operator(t).Run(t, "workspace", "usage", "live", "--timeout", "1m") // makes the gateway count
	}
	// A checkpoint may exceed the quota. This one outweighs the reports of the running jobs, which later counts free.
	must(t, filler.SaveCheckpoint(ctx, "ballast "+g.GRPC, make([]byte, 64<<10), 0))
}

// sendUntilRejected sends ever smaller messages to an offline agent, and returns how many the gateway has accepted.
func sendUntilRejected(ctx context.Context, t *testing.T, filler *client.Client) (accepted int) {
	for size := 512 << 10; size > 0; {
		_, err := filler.Send(ctx, "ag::live::archive::reader", make([]byte, size))
		if client.CodeOf(err) == client.CodeQuotaExceeded {
			size /= 4
			continue
		}
		must(t, err)
		accepted++
	}
	return accepted
}
