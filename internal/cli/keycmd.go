package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/config"
)

type keyCmd struct {
	Create keyCreateCmd `cmd:"" help:"Create an API key and print only the key to standard output. It is shown only once."`
	List   keyListCmd   `cmd:"" help:"List API keys, without their secrets."`
	Revoke keyRevokeCmd `cmd:"" help:"Revoke an API key and end its sessions on every gateway."`
}

type keyCreateCmd struct {
	Name string `required:"" placeholder:"NAME" help:"A descriptive name, unique among valid keys: up to 128 bytes of printable text."`
	identityFlags
	TTL     string   `name:"ttl" placeholder:"DURATION" help:"Lifetime of the key, such as 90d (default: no expiry; required for a user's key)."`
	Subject string   `placeholder:"SUB" help:"The subject, for the audit log (default: the principal)."`
	Role    []string `sep:"none" placeholder:"R" help:"A user's role, for call rules, auth.user_agents and handlers; repeatable. For other kinds it is only a label."`
	adminFlags
}

func (c *keyCreateCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	c.warnOfRepeats(p)
	c.warnOfRoles(p, c.Role)
	claims := c.claims()
	key := &adminv1.Key{
		Name: c.Name, Kind: claims.Kind, Workspaces: claims.Workspaces, Implementation: claims.Impl, Specifier: claims.Spec, User: claims.User,
		Subject: c.Subject, Roles: c.Role,
	}
	if c.TTL != "" {
		ttl, err := config.ParseDuration(c.TTL)
		if err != nil || ttl < time.Second {
			return usagef("--ttl: %q is not a duration of at least one second", c.TTL)
		}
		key.ExpiresAt = time.Now().Add(ttl).Unix()
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		made, err := once(ctx, o, o.CreateKey, &adminv1.CreateKeyRequest{Key: key})
		if err != nil {
			return err
		}
		for _, w := range made.GetWarnings() {
			fmt.Fprintf(p.stderr, "gateway: warning: %s\n", lines(w))
		}
		fmt.Fprintf(p.stderr, "created key %s; it is shown only once\n", made.GetKey().GetKeyId())
		_, err = fmt.Fprintln(p.stdout, made.GetApiKey())
		return err
	})
}

type keyListCmd struct {
	limitFlag
	outputFlag
	adminFlags
}

// Help explains the columns.
func (*keyListCmd) Help() string {
	return "FOR is the implementation and specifier, or the user. USED is when a client last presented the key; it lags by a few " +
		"seconds. STATE is good (valid, with its expiry if any), expired or revoked. Expired and revoked keys stay in the list for 30 days."
}

func (c *keyListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListKeys, &adminv1.ListKeysRequest{}, c.Limit, (*adminv1.ListKeysResponse).GetKeys)
		if err != nil {
			return err
		}
		return printKeys(p, c.Output, all)
	})
}

func printKeys(p *program, output string, list []*adminv1.Key) error {
	if output == "json" {
		objects := make([]map[string]any, len(list))
		for i, k := range list {
			objects[i] = object(k)
			objects[i]["state"] = keyState(k)
		}
		return json.NewEncoder(p.stdout).Encode(objects)
	}
	return table(p, output, list, []string{"KEY", "NAME", "KIND", "FOR", "WORKSPACES", "CREATED", "USED", "STATE"}, func(k *adminv1.Key) []string {
		whom := k.GetUser()
		if k.GetImplementation() != "" {
			whom = k.GetImplementation() + "::" + k.GetSpecifier()
		} else if whom == "" {
			whom = k.GetSpecifier()
		}
		state := keyState(k)
		if state == "good" && k.GetExpiresAt() > 0 {
			state = "until " + time.Unix(k.GetExpiresAt(), 0).UTC().Format(time.RFC3339)
		}
		return []string{
			k.GetKeyId(), k.GetName(), k.GetKind(), whom, strings.Join(k.GetWorkspaces(), " "), ago(k.GetCreatedAt()), ago(k.GetUsedAt()), state,
		}
	})
}

// keyState returns good, expired or revoked.
func keyState(k *adminv1.Key) string {
	switch {
	case k.GetRevokedAt() > 0:
		return "revoked"
	case k.GetExpiresAt() > 0 && k.GetExpiresAt() <= time.Now().Unix():
		return "expired"
	}
	return "good"
}

type keyRevokeCmd struct {
	Key string `arg:"" help:"The key's name, or its id from key list."`
	outputFlag
	adminFlags
}

func (c *keyRevokeCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		done, err := once(ctx, o, o.RevokeKey, &adminv1.RevokeKeyRequest{Key: c.Key})
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return printKeys(p, c.Output, []*adminv1.Key{done.GetKey()})
		}
		what := "is revoked"
		if done.GetWasRevoked() {
			what = "was already revoked, " + ago(done.GetKey().GetRevokedAt())
		}
		_, err = fmt.Fprintf(p.stdout, "key %s (%s) %s\n", done.GetKey().GetKeyId(), printable(done.GetKey().GetName()), what)
		return err
	})
}

type tokenRevokeCmd struct {
	ID       string `arg:"" optional:"" name:"token-id" help:"A token id (jti) from token inspect, the token itself, or - to read the token from standard input."`
	Subject  string `placeholder:"SUB" help:"Revoke all credentials issued so far to this subject."`
	User     string `placeholder:"USER" help:"Revoke all credentials issued so far to this user."`
	Identity string `placeholder:"IDENTITY" help:"Revoke all credentials issued so far, for use as this identity only; us::USER means all windows of the user."`
	Reason   string `placeholder:"TEXT" help:"The reason, for the audit log."`
	adminFlags
}

func (*tokenRevokeCmd) Help() string {
	return "No command undoes a revocation. Wait a second before you issue the next token, or the revocation covers that too. " +
		"Tokens without an issue time (iat) never work again. For a user of an identity provider, pass her user id with --user; " +
		"with --subject, write NAMESPACE:SUB if the provider has a user_namespace."
}

// Run revokes credentials.
func (c *tokenRevokeCmd) Run(p *program) error {
	given := 0
	request := &adminv1.RevokeRequest{Reason: c.Reason}
	for _, x := range []struct{ what, id string }{{"token", c.ID}, {"subject", c.Subject}, {"user", c.User}, {"identity", c.Identity}} {
		if x.id != "" {
			given++
			request.What, request.Id = x.what, x.id
		}
	}
	if given != 1 {
		return usagef("specify exactly one of a token id, --subject, --user and --identity")
	}
	if request.GetWhat() == "token" {
		if err := c.token(p, request); err != nil {
			return err
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		if _, err := once(ctx, o, o.Revoke, request); err != nil {
			return err
		}
		what := "all credentials issued so far for the " + request.GetWhat() + " " + printable(request.GetId())
		if request.GetWhat() == "token" {
			what = "any token with the id " + printable(request.GetId())
		}
		// Tokens are not stored, so the gateway cannot know whether any matches.
		_, err := fmt.Fprintf(p.stdout, "revoked %s; the affected sessions end\n", what)
		if c.User != "" {
			c.reportOpenCalls(ctx, p, o)
		}
		return err
	})
}

// reportOpenCalls names the command that ends the user's calls, which outlive the credentials.
func (c *tokenRevokeCmd) reportOpenCalls(ctx context.Context, p *program, o *operator) {
	cancel := p.suggest(operatorFlags, "calls cancel --user=%s --yes", c.User)
	page, err := once(ctx, o, o.ListCalls, &adminv1.ListCallsRequest{Filter: &adminv1.CallFilter{User: c.User, Open: true}, PageSize: 1})
	switch {
	case err != nil:
		printWarnings(p, fmt.Sprintf("could not count the user's open calls, which %s ends: %v", cancel, err))
	case page.GetTotal() > 0:
		fmt.Fprintf(p.stdout, "the user still has %s open, including children; %s ends them\n", totalOfCalls(page), cancel)
	}
}

// token returns the id of an argument that may be the token itself. The token is not sent.
func (c *tokenRevokeCmd) token(p *program, request *adminv1.RevokeRequest) error {
	text, err := tokenText(p, c.ID)
	if err != nil {
		return err
	}
	request.Id = text
	if strings.Count(text, ".") != 2 {
		return nil
	}
	in, err := auth.Inspect(noContext, text, nil)
	if err != nil {
		return fmt.Errorf("cannot parse the token: %w", err)
	}
	if in.Claims.ID == "" {
		return fmt.Errorf("the token has no id (jti): revoke its subject, user or identity instead")
	}
	request.Id = in.Claims.ID
	if !in.Claims.ExpiresAt.IsZero() {
		request.Until = in.Claims.ExpiresAt.Add(auth.MaxLeeway).Unix()
	}
	return nil
}
