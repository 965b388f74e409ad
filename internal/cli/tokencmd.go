package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

// noContext is for calls that do not block.
var noContext = context.Background()

type tokenCmd struct {
	Create  tokenCreateCmd  `cmd:"" help:"Create a token and print only the token to standard output."`
	Inspect tokenInspectCmd `cmd:"" help:"Show a token's claims, the identity that it maps to, and whether it is valid."`
	Revoke  tokenRevokeCmd  `cmd:"" help:"Revoke credentials and end their sessions on every gateway."`
}

// identityFlags name a principal part by part.
type identityFlags struct {
	Kind      string   `keyword:"" placeholder:"KIND" help:"agent, task, user, workflow_engine, metrics_bridge, orchestrator, service, bridge, operator or viewer."`
	Workspace []string `sep:"none" placeholder:"W" help:"The workspace; repeatable if the kind allows several."`
	Impl      string   `placeholder:"I" help:"The implementation."`
	Spec      string   `placeholder:"S" help:"The specifier, or the instance of a workflow engine or metrics bridge; '*' is a wildcard."`
	User      string   `placeholder:"U" help:"The user id."`
}

// needs lists the flags of each kind: r is required, o is optional, and any other is rejected.
var needs = map[string]map[string]byte{
	auth.KindAgent:          {"workspace": 'r', "impl": 'r', "spec": 'r'},
	auth.KindTask:           {"workspace": 'r', "impl": 'r', "spec": 'o'},
	auth.KindUser:           {"workspace": 'r', "user": 'r'},
	auth.KindWorkflowEngine: {"workspace": 'o', "spec": 'r'},
	auth.KindMetricsBridge:  {"workspace": 'o', "spec": 'r'},
	auth.KindOrchestrator:   {"workspace": 'o', "impl": 'r', "spec": 'r'},
	auth.KindService:        {"workspace": 'o', "impl": 'r', "spec": 'r'},
	auth.KindBridge:         {"workspace": 'o', "impl": 'r', "spec": 'r'},
	auth.KindViewer:         {"workspace": 'r'},
	auth.KindOperator:       {},
}

// check reports every flag that is missing or does not apply.
func (f *identityFlags) check() error {
	need, ok := needs[f.Kind]
	if !ok {
		if f.Kind == "" {
			return usagef("--kind is missing; expected one of %s", strings.Join(auth.Kinds(), ", "))
		}
		return usagef("unknown --kind %s; expected one of %s", f.Kind, strings.Join(auth.Kinds(), ", "))
	}
	given := map[string]bool{"workspace": len(f.Workspace) > 0, "impl": f.Impl != "", "spec": f.Spec != "", "user": f.User != ""}
	var wrong []string
	for _, name := range []string{"workspace", "impl", "spec", "user"} {
		switch {
		case need[name] == 'r' && !given[name]:
			wrong = append(wrong, "--"+name+" is missing")
		case need[name] == 0 && given[name]:
			wrong = append(wrong, "--"+name+" is not allowed")
		}
	}
	if len(wrong) > 0 {
		return usagef("for --kind %s %s", f.Kind, strings.Join(wrong, ", "))
	}
	return nil
}

// warnOfRepeats warns that a credential has only the last value of a flag that was given several times.
func (f *identityFlags) warnOfRepeats(p *program) {
	for _, flag := range []struct{ name, value string }{{"kind", f.Kind}, {"impl", f.Impl}, {"spec", f.Spec}, {"user", f.User}} {
		if p.timesGiven[flag.name] > 1 {
			fmt.Fprintf(p.stderr, "warning: --%s takes one value, so only the last one counts: %s; create a credential for each\n", flag.name, printable(flag.value))
		}
	}
}

// warnOfRoleNames warns of each value of --role that is not the role or the roles that it seems to be.
func warnOfRoleNames(p *program, roles []string) {
	for _, role := range roles {
		switch {
		case !acl.ValidRole(role):
			fmt.Fprintf(p.stderr, "warning: the role %.40q will not count, because a role is one line of 1 to %d bytes\n", role, acl.MaxRoleBytes)
		case strings.Contains(role, ","):
			fmt.Fprintf(p.stderr, "warning: %q is one role with a comma in its name; for several roles, repeat --role\n", role)
		}
	}
}

// warnOfRoles warns of a user's roles that will not count as written, and of roles that look like a limit and are none.
func (f *identityFlags) warnOfRoles(p *program, roles []string) {
	if f.Kind == auth.KindUser {
		warnOfRoleNames(p, roles)
	}
	if f.Kind == auth.KindOperator && slices.ContainsFunc(roles, func(role string) bool { return strings.EqualFold(role, auth.KindViewer) }) {
		fmt.Fprintln(p.stderr, "warning: a role does not limit an operator, who may also erase users; for read-only access, use --kind viewer --workspace W")
	}
}

// claims returns the token claims for the principal.
func (f *identityFlags) claims() auth.Claims {
	c := auth.Claims{Kind: f.Kind, Workspaces: slices.Clone(f.Workspace), Impl: f.Impl, Spec: f.Spec, User: f.User}
	if len(c.Workspaces) == 0 {
		c.Workspaces = []string{auth.AllWorkspaces}
	}
	return c
}

type tokenCreateCmd struct {
	identityFlags
	TTL     string   `name:"ttl" default:"24h" help:"Lifetime of the token, such as 90m, 24h, 30d, 2w or 1y (365 days)."`
	Subject string   `placeholder:"SUB" help:"The subject, for the audit log (default: the principal)."`
	Role    []string `sep:"none" placeholder:"R" help:"A user's role, for call rules, auth.user_agents and handlers; repeatable. For other kinds it is only a label."`
	keyFlags
}

func (c *tokenCreateCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	ttl, err := config.ParseDuration(c.TTL)
	if err != nil {
		return usagef("--ttl: %v", err)
	}
	if ttl < time.Second {
		return usagef("--ttl: %s is too short", c.TTL)
	}
	keys, err := c.load(p)
	if err != nil {
		return err
	}
	key, err := keys.Signer()
	if err != nil {
		return fmt.Errorf("%s: %w", c.source(p), err)
	}
	c.warnOfRepeats(p)
	c.warnOfRoles(p, c.Role)
	claims := c.claims()
	claims.Subject, claims.Roles = c.Subject, c.Role
	claims.Issuer, claims.Audience = c.issuer(p), []string{c.audience(p)}
	claims.ExpiresAt = time.Now().Add(ttl)
	token, err := auth.Mint(key, claims)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(p.stdout, token)
	return err
}

// tokenText returns a token argument. For "-" or no argument, it reads standard input.
func tokenText(p *program, token string) (string, error) {
	if token == "" || token == "-" {
		data, err := input.ReadAll(p.stdin, app.MaxTokenFile)
		if err == nil {
			token, err = input.Value(data)
		}
		if err != nil {
			return "", fmt.Errorf("standard input: %w", err)
		}
	}
	token = bareToken(token)
	if token == "" {
		return "", usagef("no token; pass it as an argument or on standard input")
	}
	return token, nil
}

// givenToken returns the credential from --token, --token-file or AETHER_TOKEN, and the name of
// that source. Both are "" if there is none.
func (p *program) givenToken(flag, file string) (token, from string, err error) {
	switch env := p.getenv("AETHER_TOKEN"); {
	case flag != "" && file != "":
		return "", "", usagef("--token and --token-file are mutually exclusive")
	case flag != "":
		token, from = flag, "--token"
	case file != "":
		if token, err = app.ReadToken(p.file(file, "")); err != nil {
			return "", "", fmt.Errorf("--token-file: %w", err)
		}
		if from = "--token-file"; bareToken(token) == "" {
			return "", "", fmt.Errorf("--token-file: %s is empty", file)
		}
	case env != "":
		token, from = env, "AETHER_TOKEN"
	}
	return bareToken(token), from, nil
}

// bareToken removes what surrounds a token that was pasted or read from a file.
func bareToken(text string) string {
	// A shell drops the zero bytes of a UTF-16 file. Its byte order mark remains, and is not UTF-8.
	text = strings.TrimLeft(text, string(utf8.RuneError))
	return strings.TrimSpace(strings.TrimPrefix(input.Unquote(text), "Bearer "))
}

func fromNow(t time.Time) string {
	d := time.Until(t).Round(time.Second)
	if d < 0 {
		return config.FormatDuration(-d) + " ago"
	}
	return "in " + config.FormatDuration(d)
}
