package cli

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cli/demo"
)

type consoleCmd struct {
	User      string   `placeholder:"U" help:"The user to chat as, in addition to the operator's views; the command signs a token with the gateway's key (default: alice with the data directory of gateway dev, else none)."`
	Workspace []string `sep:"none" placeholder:"W" help:"The user's workspaces (default: demo)."`
	URL       string   `name:"url" placeholder:"URL" help:"The gateway's URL for browsers (default: its http.public_url, else its listen address)."`
	adminFlags
}

func (c *consoleCmd) Run(p *program) error {
	if c.URL != "" {
		u, err := url.Parse(c.URL)
		if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || u.RawQuery != "" || u.Fragment != "" {
			return usagef("--url: expected https://HOST[:PORT][/PATH], without a query")
		}
	}
	_, err := c.request(p) // so that wrong flags fail without a gateway
	if err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		request, err := c.request(p) // connecting may have changed the credential
		if err != nil {
			return err
		}
		answer, err := once(ctx, o, o.OpenConsole, request)
		if err != nil {
			return err
		}
		base := strings.TrimRight(first(c.URL, answer.GetPublicUrl()), "/")
		if base == "" {
			base = app.WebURL(answer.GetHttpAddr(), o.to.addr, answer.GetTls())
		}
		fmt.Fprintf(p.stderr, "single-use link, valid until %s; it signs in as the operator\n", time.Unix(answer.GetExpiresAt(), 0).Format(time.TimeOnly))
		_, err = fmt.Fprintln(p.stdout, consoleLink(base, answer.GetCode()))
		return err
	})
}

// request returns the credentials with which the console signs in.
func (c *consoleCmd) request(p *program) (*adminv1.OpenConsoleRequest, error) {
	t := &target{name: p.name()}
	operatorToken, err := c.credential(p, t, false)
	if err != nil {
		return nil, err
	}
	request := &adminv1.OpenConsoleRequest{OperatorCredential: operatorToken}
	user, workspaces := c.User, c.Workspace
	if user == "" && strings.HasSuffix(t.token, devOperatorFile) {
		user = demoUser
	}
	switch {
	case user == "" && len(workspaces) > 0:
		return nil, usagef("--workspace requires --user")
	case user == "":
		return request, nil
	case len(workspaces) == 0:
		workspaces = []string{demo.Workspace}
	}
	as := clientFlags{keyFlags: keyFlags{DataDir: c.DataDir}}
	request.UserCredential, err = as.mint(p, auth.Claims{Kind: auth.KindUser, Workspaces: workspaces, User: user})
	return request, err
}

// demoUser is the default chat user.
const demoUser = "alice"

// consoleLink returns the URL that opens the console with a code. The code is in the fragment, so
// no server receives or logs it.
func consoleLink(base, code string) string { return base + "/#code=" + code }

// openConsole returns the first console link of gateway dev. Its code holds an operator's and a
// user's token.
func (d *devMode) openConsole(at app.Endpoints) (link string, err error) {
	operator, err := d.mint(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}, exampleLife)
	if err != nil {
		return "", err
	}
	user, err := d.userToken(demoUser, demo.Workspace)
	if err != nil {
		return "", err
	}
	code, _, err := at.ConsoleCodes.Keep(console.Credentials{Operator: operator, User: user})
	if err != nil {
		return "", err
	}
	return consoleLink(at.HTTP, code), nil
}
