package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
)

// doctorTimeout bounds all checks together.
const doctorTimeout = time.Minute

type doctorCmd struct {
	Config  string `placeholder:"FILE" help:"The gateway's YAML file; the environment overrides it."`
	DataDir string `placeholder:"DIR" help:"The data directory, if serve gets it by this flag."`
	GRPCURL string `name:"grpc-url" placeholder:"URL" help:"Also check the proxy through which gRPC clients connect: http://HOST:PORT, or https:// for TLS."`
	HTTPURL string `name:"http-url" placeholder:"URL" help:"Also check the proxy through which browsers connect."`
	CA      string `name:"ca" placeholder:"FILE" help:"The PEM CA certificates that verify these proxies (default: the system's)."`
	Output  string `default:"text" enum:"text,json" help:"Output format: text or json."`
}

// The levels of a finding.
const (
	levelOK      = "ok"
	levelOff     = "off"     // the configuration leaves a feature off
	levelWarning = "warning" // the gateway works, at a risk
	levelProblem = "problem" // the gateway does not start, or does not do what is configured
)

// finding is one result of doctor.
type finding struct {
	Level   string `json:"level"`
	Subject string `json:"subject"`
	Text    string `json:"text"`
	// Fix says what to change. It is empty if Text does.
	Fix string `json:"fix,omitempty"`
}

// report collects the findings about one subject.
type report struct {
	subject  string
	findings []finding
}

func (r *report) add(level, text, fix string) {
	r.findings = append(r.findings, finding{Level: level, Subject: r.subject, Text: text, Fix: fix})
}

func (r *report) ok(format string, args ...any) { r.add(levelOK, fmt.Sprintf(format, args...), "") }

// failed adds a problem if err is not nil, and reports whether it did.
func (r *report) failed(err error) bool {
	if err != nil {
		r.add(levelProblem, strings.TrimPrefix(err.Error(), r.subject+": "), "")
	}
	return err != nil
}

func (*doctorCmd) Help() string {
	return "The command checks the servers, the file store, the identity providers and the stored data, and is safe in production. " +
		"It also reports settings that differ from those of the running gateways. Compare the signing keys yourself: a gateway " +
		"with a different key rejects your tokens.\n\n" +
		"If you lower RabbitMQ's stream.frame_max, use the same value on all nodes. The largest payload is then about 48 kB " +
		"smaller than that value."
}

func (c *doctorCmd) Run(p *program) error {
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: c.Config, Environ: p.environ, Flags: dataDirSetting(c.DataDir)})
	var problems config.Problems
	if err = app.WithURLProblems(cfg, app.WithCredentialProblems(cfg, err)); err != nil && !errors.As(err, &problems) {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	ctx, cancel = context.WithTimeout(ctx, doctorTimeout)
	defer cancel()

	// A subject whose keys have a problem is not checked further.
	usable := func(section string) bool {
		return !slices.ContainsFunc(problems, func(x config.Problem) bool { return x.Key == "" || strings.HasPrefix(x.Key, section+".") })
	}
	deployment, grants := report{subject: "deployment"}, report{subject: "postgres"}
	hasPostgres := usable("postgres") && !cfg.EmbeddedStore()
	if hasPostgres {
		lacking := examineGrants(ctx, &grants, cfg)
		hasPostgres = !lacking // such a role may take the database for empty
	}
	if hasPostgres && usable("rabbitmq") {
		cfg = examineBinding(ctx, &deployment, cfg)
	}
	hasPostgres = hasPostgres && len(deployment.findings) == 0 // advice about the wrong database would mislead
	var noStreams bool
	var opened app.Backend
	defer opened.Close() //nolint:errcheck // it has only idle connections
	checks := []struct {
		subject string
		wanted  bool
		run     func(*report)
	}{
		{"config", true, func(r *report) { examineConfig(r, cfg, problems) }},
		{"postgres", hasPostgres, func(r *report) { examinePostgres(ctx, r, cfg) }},
		{"rabbitmq", usable("rabbitmq") && usable("streams") && !cfg.EmbeddedLog(), func(r *report) { noStreams = examineRabbitMQ(ctx, r, cfg) }},
		{"redis", usable("redis") && !cfg.EmbeddedLog(), func(r *report) { examineRedis(ctx, r, cfg) }},
		{"files", usable("files"), func(r *report) { examineFiles(ctx, r, &opened, cfg) }},
		{"identity", usable("auth"), func(r *report) { examineIdentity(ctx, r, cfg) }},
		{"tracing", usable("tracing"), func(r *report) { examineTracing(ctx, r, cfg, p.getenv) }},
		{"grpc proxy", c.GRPCURL != "", func(r *report) { examineGRPCProxy(ctx, r, c.GRPCURL, c.CA) }},
		{"http proxy", c.HTTPURL != "", func(r *report) { examineHTTPProxy(ctx, r, c.HTTPURL, c.CA) }},
	}
	reports := make([]report, len(checks))
	var running sync.WaitGroup
	for i, check := range checks {
		reports[i].subject = check.subject
		if check.wanted {
			running.Go(func() { check.run(&reports[i]) })
		}
	}
	running.Wait()
	var findings []finding
	for _, r := range reports {
		findings = append(findings, r.findings...)
	}
	sound := func(subject string) bool {
		return usable(subject) && !slices.ContainsFunc(findings, func(f finding) bool { return f.Subject == subject && f.Level == levelProblem })
	}
	retention := usable("tasks") && usable("conversations") && usable("audit") && usable("streams")
	x := examined{placement: usable("streams"), retention: retention, redis: sound("redis"), files: sound("files"), noStreams: noStreams, blobs: opened.Files}
	directory, features := report{subject: "directory"}, report{subject: "features"}
	if cfg.EmbeddedLog() && usable("postgres") && usable("rabbitmq") {
		examineDirectory(ctx, &directory, cfg, &x)
	}
	if hasPostgres && sound("postgres") {
		examineDeployment(ctx, &deployment, cfg, x)
	}
	if len(problems) == 0 {
		examineFeatures(&features, cfg, p.getenv)
		if public := cfg.HTTP.PublicURL; public != "" && strings.TrimSuffix(public, "/") != strings.TrimSuffix(c.HTTPURL, "/") {
			features.add(levelOff, "doctor has not checked that callbacks and photos arrive; while the gateway runs, add --http-url "+public, "")
		}
	}
	return c.print(p, slices.Concat(findings, grants.findings, directory.findings, deployment.findings, features.findings))
}

// print writes the findings, and fails if one is a problem.
func (c *doctorCmd) print(p *program, findings []finding) (err error) {
	healthy := !slices.ContainsFunc(findings, func(f finding) bool { return f.Level == levelProblem })
	if c.Output == "json" {
		err = writeJSON(p, struct {
			OK       bool      `json:"ok"`
			Findings []finding `json:"findings"`
		}{healthy, findings})
	} else {
		var text strings.Builder
		for _, f := range findings {
			fmt.Fprintf(&text, "%-8s %s: %s\n", f.Level, f.Subject, lines(f.Text))
			if f.Fix != "" {
				fmt.Fprintf(&text, "%-8s fix: %s\n", "", lines(f.Fix))
			}
		}
		_, err = fmt.Fprint(p.stdout, text.String())
	}
	if err == nil && !healthy {
		return silentError{}
	}
	return err
}
