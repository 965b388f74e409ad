package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

type tokenInspectCmd struct {
	Token  string `arg:"" optional:"" help:"The token. Omit it or pass - to read standard input, which keeps it out of the process list."`
	Output string `default:"text" enum:"text,json" help:"Output format: text or json."`
	keyFlags
}

func (c *tokenInspectCmd) Run(p *program) error {
	token, err := tokenText(p, c.Token)
	if err != nil {
		return err
	}
	keys, err := c.credentials(p)
	if err != nil {
		return err
	}
	in, err := auth.Inspect(noContext, token, keys.Verifier)
	if err != nil {
		return err
	}
	verdict, reason := verdictOn(keys, in)
	if c.Output == "json" {
		err = writeJSON(p, inspectionObject(in, verdict, reason))
	} else {
		fmt.Fprintf(p.stdout, "header:  %s\npayload: %s\n", lines(indent(in.Header)), lines(indent(in.Payload)))
		printMapping(p, in)
		if !in.Claims.ExpiresAt.IsZero() {
			fmt.Fprintf(p.stdout, "expires: %s (%s)\n", in.Claims.ExpiresAt.UTC().Format(time.RFC3339), fromNow(in.Claims.ExpiresAt))
		}
		fmt.Fprintf(p.stdout, "checked: %s%s\n", map[string]string{tokenGood: "good", tokenRefused: "refused: ", tokenUnchecked: "no, "}[verdict], printable(reason))
	}
	if err == nil && verdict == tokenRefused {
		return silentError{}
	}
	return err
}

// The verdicts on a token.
const (
	tokenGood      = "good"
	tokenRefused   = "refused"
	tokenUnchecked = "unchecked"
)

// verdictOn says whether a gateway accepts the token, and otherwise why not.
func verdictOn(c *app.Credentials, in *auth.Inspection) (verdict, reason string) {
	switch over := !in.Claims.ExpiresAt.IsZero() && !time.Now().Before(in.Claims.ExpiresAt); {
	case over && in.Err == nil:
		return tokenRefused, "the token has expired; a gateway accepts it for connecting until auth.leeway (default 10s) has passed, but not for operator calls"
	case !in.Checked:
		return tokenUnchecked, "a key is required (--config, --key-file or --data-dir)"
	case in.Err != nil:
		return tokenRefused, causeOfRejection(c, in).Error()
	}
	return tokenGood, ""
}

// inspectionObject converts an inspection for JSON output.
func inspectionObject(in *auth.Inspection, verdict, reason string) map[string]any {
	o := map[string]any{"header": json.RawMessage(indent(in.Header)), "payload": json.RawMessage(indent(in.Payload)), "verdict": verdict, "reason": reason}
	c, list := &in.Claims, func(values []string) []string { return append([]string{}, values...) } // never null
	if in.Provider != nil {
		o["provider"] = map[string]any{"issuer": in.Provider.Issuer(), "rules": append([]int{}, in.Mapping.Rules...), "ignored": list(in.Mapping.Ignored)}
	}
	if len(in.Warnings) > 0 {
		o["warnings"] = in.Warnings
	}
	if in.ClaimsErr != nil {
		o["claims_error"] = in.ClaimsErr.Error()
	} else {
		o["identity"] = map[string]any{"kind": c.Kind, "user": c.User, "impl": c.Impl, "spec": c.Spec, "workspaces": list(c.Workspaces), "roles": list(c.Roles)}
	}
	if in.Roles != nil {
		byWorkspace := map[string][]string{}
		for _, workspace := range c.Workspaces {
			byWorkspace[workspace] = list(in.Roles.In(workspace))
		}
		o["roles_by_workspace"] = byWorkspace
	}
	if !c.ExpiresAt.IsZero() {
		o["expires_at"] = c.ExpiresAt.UTC().Format(time.RFC3339)
	}
	return o
}

// credentials returns what verifies the token. The verifier is nil if there is no
// key, because the claims can be shown without one.
func (c *tokenInspectCmd) credentials(p *program) (*app.Credentials, error) {
	flags := c.keyFlags != keyFlags{configFlag: c.configFlag, DataDir: c.DataDir}
	switch {
	case c.Config != "" && flags:
		return nil, usagef("--config cannot be used with --key-file, --issuer or --audience")
	case c.Config != "" || !flags && first(p.getenv(config.FileVariable), p.getenv("AETHER_AUTH_PROVIDERS"), p.getenv("AETHER_AUTH_JWKS_URL")) != "":
		return c.configured(p)
	}
	keys, err := c.load(p)
	switch {
	case err != nil && (c.KeyFile != "" || c.DataDir != ""):
		return nil, err
	case keys == nil:
		return &app.Credentials{}, nil
	}
	v, err := auth.NewVerifier(auth.Options{Keys: keys, Issuer: c.issuer(p), Audience: c.audience(p)})
	return &app.Credentials{Verifier: v}, err
}

// configured opens the keys of a configuration, for serve or for dev.
func (c *tokenInspectCmd) configured(p *program) (*app.Credentials, error) {
	o := config.Options{Mode: config.Dev, File: c.Config, Environ: p.environ} // dev requires no servers
	if c.DataDir != "" {
		o.Flags = map[string]string{"data_dir": c.DataDir}
	}
	cfg, err := config.Load(o)
	if err != nil {
		return nil, err
	}
	files := app.KeyFiles(cfg)
	forServe := cfg.Postgres.URL != "" || app.ServedRecord(noContext, cfg.DataDir).Log != ""
	if own := filepath.Join(cfg.DataDir, app.DevKeyFile); !forServe && input.Exists(own) {
		files = append(files, auth.KeyFile{Path: own})
	}
	return app.OpenCredentials(cfg, nil, nil, files)
}

// causeOfRejection returns why a token was rejected. It has the details that a gateway keeps from its clients.
func causeOfRejection(c *app.Credentials, in *auth.Inspection) error {
	switch {
	case !errors.Is(in.Err, auth.ErrKeysUnavailable):
		return in.Err
	case in.Provider != nil:
		return cmp.Or(in.Provider.Keys().Err(), in.Err)
	}
	return cmp.Or(c.Published[len(c.Published)-1].Err(), in.Err) // that of auth.jwks_url
}

// printMapping prints the identity that a token stands for, or why it has none.
func printMapping(p *program, in *auth.Inspection) {
	line := func(name string, values ...string) {
		if text := strings.Join(values, ", "); text != "" {
			fmt.Fprintf(p.stdout, "%-8s %s\n", name+":", printable(text))
		}
	}
	if in.Provider != nil {
		line("issuer", in.Provider.Issuer()+" (auth.providers)")
		line("rules", strings.Trim(strings.ReplaceAll(fmt.Sprint(in.Mapping.Rules), " ", ", "), "[]"))
	}
	if in.ClaimsErr != nil {
		line("claims", in.ClaimsErr.Error())
		return
	}
	c := &in.Claims
	line("kind", c.Kind)
	line("user", c.User)
	line("impl", c.Impl)
	line("spec", c.Spec)
	line("scope", "workspaces "+first(strings.Join(c.Workspaces, ", "), "(none)"))
	line("roles", c.Roles...)
	for _, workspace := range c.Workspaces {
		if counting := in.Roles.In(workspace); c.Kind == auth.KindUser && !slices.Equal(counting, c.Roles) {
			line("roles", "in "+workspace+": "+first(strings.Join(counting, ", "), "(none)"))
		}
	}
	line("ignored", in.Mapping.Ignored...)
	for _, warning := range in.Warnings {
		line("warning", warning)
	}
}

func indent(raw json.RawMessage) string {
	var b bytes.Buffer
	if json.Indent(&b, raw, "", "  ") != nil {
		return "{}"
	}
	return b.String()
}
