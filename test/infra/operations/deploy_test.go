//go:build release

package operations

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func helmTemplate(set string) *exec.Cmd {
	return exec.Command(root+"/test/tools/install/helm.sh", "template", "aether", "deploy/helm/aether-gateway", "--values", "deploy/helm/example-values.yaml", "--set", set)
}

func TestChartIsValid(t *testing.T) {
	output(t, exec.Command(root+"/test/tools/install/helm.sh"))
	for set, says := range map[string]string{
		"config.redis=null": "needs Redis", "secrets.existingSecret=": "secrets.existingSecret", "image.tag=": "image.tag",
		"config.postgres=null": "config.postgres.url", "replicaCount=3": "replicaCount", "files.existingClaim=a,config.files.url=/b": "either",
	} {
		if out, err := helmTemplate(set).CombinedOutput(); err == nil || !strings.Contains(string(out), says) {
			t.Errorf("--set %s: %v\n%.500s", set, err, out)
		}
	}
}

func TestChartSetsItsVariablesAndTheServiceAccount(t *testing.T) {
	const variable = "AETHER_HTTP_PUBLIC_URL"
	for set, c := range map[string]struct{ has, lacks string }{
		"replicas=2": {variable + `, value: "http://aether.shop.svc:8080"`, "automountServiceAccountToken: true"},
		"tls.existingSecret=tls,service.httpPort=443":                                {`"https://aether.shop.svc:443"`, "http://aether"},
		"config.http.public_url=https://agents.example":                              {"https://agents.example", variable},
		"extraEnv[0].name=" + variable + ",extraEnv[0].value=https://agents.example": {"https://agents.example", "//aether.shop.svc"},
		"files.existingClaim=shared":                                                 {`claimName: "shared"`, "emptyDir"},
		"migrate=true":                                                               {`"aether,aether.shop,aether.shop.svc,aether.shop.svc.cluster.local"`, "other_hosts"},
		"config.http.other_hosts={inside}":                                           {`"inside"`, "OTHER_HOSTS"},
		"extraEnv[0].name=AETHER_OPS_ADDR,extraEnv[0].value=:9465":                   {":9465", ":9464"},
		"serviceAccountName=gateway":                                                 {`serviceAccountName: "gateway"`, "automountServiceAccountToken: true"},
		"automountServiceAccountToken=true":                                          {"automountServiceAccountToken: true", "automountServiceAccountToken: false"},
	} {
		cmd := helmTemplate(set)
		cmd.Args = append(cmd.Args, "--namespace", "shop")
		if out := output(t, cmd); !strings.Contains(out, c.has) || strings.Contains(out, c.lacks) {
			t.Errorf("--set %s: want %q and no %q in\n%s", set, c.has, c.lacks, out)
		}
	}
}

type probe struct {
	HTTPGet struct{ Path, Port string } `yaml:"httpGet"`
}

// object has the fields of the chart's ConfigMap and Deployment that reach the gateway.
type object struct {
	Kind string
	Data map[string]string
	Spec struct {
		Template struct {
			Spec struct {
				Containers []struct {
					Args      []string
					Env       []struct{ Name, Value string }
					Liveness  probe `yaml:"livenessProbe"`
					Readiness probe `yaml:"readinessProbe"`
				}
			}
		}
	}
}

// The chart's container runs as a process, with its files under a temporary root.
func TestChartStartsAGateway(t *testing.T) {
	s, database := newSite(t), testservices.NewPostgres(t)
	broker, err := url.Parse(testservices.NewVirtualHost(t).URL())
	check(t, err)
	password, _ := broker.User.Password()
	broker.User = url.User(broker.User.Username())
	rendered := output(t, helmTemplate(fmt.Sprintf("config.postgres.url=%s,config.rabbitmq.stream_url=%s,config.redis.url=%s,config.limits.addresses_per_workspace=2000000",
		database.URL(), broker, testservices.Redis(t).URL())))
	objects := map[string]object{}
	for d := yaml.NewDecoder(strings.NewReader(rendered)); ; {
		var o object
		err := d.Decode(&o)
		if errors.Is(err, io.EOF) {
			break
		}
		check(t, err)
		objects[o.Kind] = o
	}
	write(t, filepath.Join(s.Dir, "etc/aether/gateway.yaml"), objects["ConfigMap"].Data["gateway.yaml"])
	for key, value := range map[string]string{"signing.hs256": testkey.Of(t), "postgres-password": "trusted", "rabbitmq-password": password} {
		write(t, filepath.Join(s.Dir, "run/secrets/aether", key), value)
	}
	container := objects["Deployment"].Spec.Template.Spec.Containers[0]
	rooted := strings.NewReplacer("/etc/", s.Dir+"/etc/", "/run/", s.Dir+"/run/").Replace
	for _, arg := range container.Args {
		s.Args = append(s.Args, rooted(arg))
	}
	var env []string
	for _, v := range container.Env {
		env = append(env, v.Name+"="+rooted(cmp.Or(v.Value, "pod-1")))
	}
	s.Env = append(env, s.Env...) // the site's ports replace the chart's
	check(t, s.Start())
	answers := func(path string, want int) {
		t.Helper()
		testwait.Succeeds(t, func() error {
			response, err := http.Get("http://" + s.ops + path)
			if err != nil {
				return err
			}
			if _ = response.Body.Close(); response.StatusCode != want {
				return fmt.Errorf("%s answers %s", path, response.Status)
			}
			return nil
		})
	}
	probes := func() {
		t.Helper()
		for _, p := range []probe{container.Liveness, container.Readiness} {
			if answers(p.HTTPGet.Path, http.StatusOK); p.HTTPGet.Port != "ops" {
				t.Errorf("a probe uses the port %s", p.HTTPGet.Port)
			}
		}
	}
	probes()
	database.Kill()
	answers("/readyz", http.StatusServiceUnavailable)
	probes()
	database.Start()
	check(t, s.Stop(syscall.SIGTERM))
}

func TestSystemdUnit(t *testing.T) {
	unit := strings.ReplaceAll(read(t, "deploy/systemd/aether-gateway.service"), "/usr/local/bin/gateway", testservices.Gateway(t))
	out, err := exec.Command("systemd-analyze", "verify", write(t, filepath.Join(t.TempDir(), "aether-gateway.service"), unit)).CombinedOutput()
	if err != nil || strings.Contains(string(out), "aether-gateway") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestSystemdUnitsOfTheTemplate(t *testing.T) {
	for _, part := range []string{"backend", "agents", "workers"} {
		out, err := exec.Command("systemd-analyze", "verify", root+"/examples/app/systemd/app-"+part+".service").CombinedOutput()
		if err != nil || strings.Contains(string(out), "app-"+part) {
			t.Errorf("%v\n%s", err, out)
		}
	}
}
