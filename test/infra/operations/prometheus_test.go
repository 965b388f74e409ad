//go:build integration

package operations

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const (
	alertsFile    = "deploy/prometheus/alerts.yml"
	dashboardFile = "deploy/grafana/aether-gateway.json"
)

var (
	alertName  = regexp.MustCompile(`- alert: (\w+)`)
	metricName = regexp.MustCompile(`aether_\w+`)
)

// A renamed metric would silence an alert without an error.
func TestMonitoringFilesAgree(t *testing.T) {
	t.Parallel()
	for _, name := range metricName.FindAllString(read(t, alertsFile)+read(t, dashboardFile), -1) {
		if !slices.ContainsFunc(metrics.Families(), func(f metrics.Family) bool {
			return f.Name == name || f.Type == "histogram" && f.Name+"_bucket" == name
		}) {
			t.Errorf("the gateway has no metric %s", name)
		}
	}
	for _, alert := range alertName.FindAllStringSubmatch(read(t, alertsFile), -1) {
		for _, file := range []string{"deploy/prometheus/alerts_test.yml", "docs/operate/monitoring.md"} {
			if !strings.Contains(read(t, file), alert[1]) {
				t.Errorf("%s lacks %s", file, alert[1])
			}
		}
	}
}

// prometheus is a real Prometheus that watches a site.
type prometheus struct {
	t    *testing.T
	addr string
}

// hurriedRules returns the shipped rules with seconds in place of their waits. TestAlertRules covers those.
func hurriedRules(t *testing.T) string {
	rules := regexp.MustCompile(`for: \d+m`).ReplaceAllString(read(t, alertsFile), "for: 5s")
	return strings.Replace(rules, "unserved_oldest_age_seconds) > 300", "unserved_oldest_age_seconds) > 10", 1)
}

func startPrometheus(t *testing.T, s *site, rules string) prometheus {
	dir, addr := t.TempDir(), testservices.FreeAddr(t)
	config := write(t, filepath.Join(dir, "prometheus.yml"), fmt.Sprintf(`global: {scrape_interval: 3s, evaluation_interval: 1s}
rule_files: [%q]
scrape_configs: [{job_name: aether, static_configs: [{targets: [%q]}]}]
`, write(t, filepath.Join(dir, "alerts.yml"), rules), s.ops))
	testservices.Background(t, exec.Command("prometheus", "--config.file", config, "--storage.tsdb.path", filepath.Join(dir, "data"), "--web.listen-address", addr))
	return prometheus{t, addr}
}

// query returns the labels of an expression's series. An empty result is no error.
func (p prometheus) query(expression string) (labels []map[string]string, err error) {
	response, err := http.PostForm("http://"+p.addr+"/api/v1/query", url.Values{"query": {expression}})
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var body struct {
		Error string
		Data  struct {
			Result []struct{ Metric map[string]string }
		}
	}
	err = json.NewDecoder(response.Body).Decode(&body)
	if body.Error != "" {
		return nil, fmt.Errorf("%s: %s", expression, body.Error)
	}
	for _, r := range body.Data.Result {
		labels = append(labels, r.Metric)
	}
	return labels, err
}

// await waits until an expression has a result.
func (p prometheus) await(expression string) {
	p.t.Helper()
	testwait.Succeeds(p.t, func() error {
		series, err := p.query(expression)
		if len(series) == 0 {
			return errors.Join(err, fmt.Errorf("%s has no result", expression))
		}
		return nil
	})
}

// awaitFiring waits until exactly these alerts fire, for any agents.
func (p prometheus) awaitFiring(want ...string) {
	p.t.Helper()
	testwait.Succeeds(p.t, func() error {
		alerts, err := p.query(`count by (alertname) (ALERTS{alertstate="firing"})`)
		var got []string
		for _, a := range alerts {
			got = append(got, a["alertname"])
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			return fmt.Errorf("%v fire, want %v: %w", got, want, err)
		}
		return nil
	})
	p.t.Logf("firing: %v", want)
}

// checkPrometheus has a real Prometheus watch an overloaded site, and then stops the gateway.
func checkPrometheus(t *testing.T, s *site) {
	p := startPrometheus(t, s, hurriedRules(t))
	p.awaitFiring("AetherBacklogLarge", "AetherDeadLetters", "AetherTasksQueued", "AetherWorkUnserved")
	p.checkDashboard()
	checkRuleHealth(t, p.addr)

	check(t, s.Stop(syscall.SIGTERM))
	p.awaitFiring("AetherGatewayDown", "AetherNoGatewayReady")
}

// checkDashboard waits until each query of the dashboard has a result.
func (p prometheus) checkDashboard() {
	t := p.t
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	check(t, json.Unmarshal([]byte(read(t, dashboardFile)), &dashboard))
	variables := strings.NewReplacer("$job", "aether", "$namespace", ".*", "$__rate_interval", "1m")
	var queries []string
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			queries = append(queries, variables.Replace(target.Expr))
		}
	}
	for _, expression := range queries {
		p.await(expression)
	}
	if t.Logf("%d queries of the dashboard have a result", len(queries)); len(queries) == 0 {
		t.Error("the dashboard has no query")
	}
}

// checkRuleHealth checks that Prometheus has evaluated every rule without an error.
func checkRuleHealth(t *testing.T, addr string) {
	response, err := http.Get("http://" + addr + "/api/v1/rules")
	check(t, err)
	defer response.Body.Close()
	var body struct {
		Data struct {
			Groups []struct {
				Rules []struct{ Name, Health, LastError string }
			}
		}
	}
	check(t, json.NewDecoder(response.Body).Decode(&body))
	healthy := 0
	for _, group := range body.Data.Groups {
		for _, rule := range group.Rules {
			if rule.Health == "ok" {
				healthy++
			} else {
				t.Errorf("%s is %s: %s", rule.Name, rule.Health, rule.LastError)
			}
		}
	}
	if want := len(alertName.FindAllString(read(t, alertsFile), -1)); healthy != want {
		t.Errorf("%d of %d rules are healthy", healthy, want)
	}
}
