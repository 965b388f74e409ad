package auth

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The values of the kind claim.
const (
	KindAgent          = "agent"
	KindTask           = "task" // unique and non-unique tasks: see Claims.Spec
	KindUser           = "user"
	KindWorkflowEngine = "workflow_engine"
	KindMetricsBridge  = "metrics_bridge"
	KindOrchestrator   = "orchestrator"
	KindService        = "service"
	KindBridge         = "bridge"
	KindOperator       = "operator" // for operator commands; connects as no principal
	KindViewer         = "viewer"   // reads the calls of its workspaces; connects as no principal
)

// Kinds returns the values of the kind claim.
func Kinds() []string {
	return []string{KindAgent, KindTask, KindUser, KindWorkflowEngine, KindMetricsBridge, KindOrchestrator, KindService, KindBridge, KindOperator, KindViewer}
}

// CheckKinds rejects a list with a value that is not one of the [Kinds].
func CheckKinds(kinds []string) error {
	for _, kind := range kinds {
		if !slices.Contains(Kinds(), kind) {
			return fmt.Errorf("%.64q is not a kind; expected one of %s", kind, strings.Join(Kinds(), ", "))
		}
	}
	return nil
}

// allowKind returns ErrKind unless allowed is empty or contains the kind.
func allowKind(allowed []string, kind string) error {
	if len(allowed) > 0 && !slices.Contains(allowed, kind) {
		return fmt.Errorf("%w: it may assert %s, not %s", ErrKind, strings.Join(allowed, ", "), kind)
	}
	return nil
}

const (
	// DefaultIssuer and DefaultAudience are the default iss and aud claims of Mint and Verifier.
	DefaultIssuer   = "aether"
	DefaultAudience = "aether"

	// AllWorkspaces is the entry of Claims.Workspaces that covers every workspace.
	AllWorkspaces = "*"
)

// Claims is the content of a token. Copies share the slices.
type Claims struct {
	Subject string // sub: the token's holder, for the audit log
	Kind    string // kind: one of the Kind constants
	// Workspaces lists where an agent or task may connect, where a user is a member, or what
	// the other kinds may reach. Operators are not limited. The single entry "*" means all
	// workspaces, and is valid only for kinds that are not workspace-scoped. A token may write
	// it as a bare string.
	Workspaces []string
	Impl       string // impl: the implementation; not a pattern
	// Spec is a pattern for the specifier, or for the instance id of a workflow engine or
	// metrics bridge. `*` matches any text. For the kind task, a Spec covers unique tasks, an
	// empty one covers non-unique tasks, and a bare "*" covers both.
	Spec  string
	User  string   // user: the user id, for all windows; not a pattern
	Roles []string // roles: as the issuer wrote them; permissions use [acl.Principal.Roles]

	ID        string    // jti
	Issuer    string    // iss
	Audience  []string  // aud
	IssuedAt  time.Time // iat; the three times are zero if absent
	NotBefore time.Time // nbf
	ExpiresAt time.Time // exp; required
}

// scope returns the workspaces that the claims cover.
func (c *Claims) scope() acl.WorkspaceSet {
	if c.coversAll() {
		return acl.All()
	}
	return acl.Workspaces(c.Workspaces...)
}

func (c *Claims) coversAll() bool {
	return len(c.Workspaces) == 1 && c.Workspaces[0] == AllWorkspaces
}

// check returns an error that wraps ErrClaims unless the claims describe a valid identity.
func (c *Claims) check() error {
	type needs struct{ workspaced, workspace, impl, spec, user bool }
	var n needs
	switch c.Kind {
	case KindAgent:
		n = needs{workspaced: true, workspace: true, impl: true, spec: true}
	case KindTask:
		n = needs{workspaced: true, workspace: true, impl: true}
	case KindUser:
		n = needs{workspaced: true, user: true}
	case KindWorkflowEngine, KindMetricsBridge:
		n = needs{spec: true}
	case KindOrchestrator, KindService, KindBridge:
		n = needs{impl: true, spec: true}
	case KindViewer:
		n = needs{workspace: true}
	case KindOperator:
	case "":
		return fmt.Errorf("%w: kind is missing", ErrClaims)
	default:
		return fmt.Errorf("%w: kind is unknown", ErrClaims)
	}
	if !c.coversAll() {
		for _, ws := range c.Workspaces {
			if err := address.ValidWorkspace(ws); err != nil {
				return fmt.Errorf("%w: workspaces: %w", ErrClaims, err)
			}
		}
	}
	switch {
	case n.workspaced && c.coversAll():
		return fmt.Errorf("%w: workspaces: '*' is not allowed for kind %s, which is in one workspace at a time", ErrClaims, c.Kind)
	case c.Kind == KindOperator && len(c.Workspaces) > 0 && !c.coversAll():
		// A list would suggest a limit that the gateway does not enforce.
		return fmt.Errorf("%w: workspaces: an operator has access to all workspaces; omit the claim, or write '*'", ErrClaims)
	case c.Kind == KindViewer && c.coversAll():
		return fmt.Errorf("%w: workspaces: a viewer needs the names of its workspaces, not '*'", ErrClaims)
	case n.workspace && len(c.Workspaces) == 0:
		return fmt.Errorf("%w: workspaces is missing", ErrClaims)
	case n.impl && c.Impl == "":
		return fmt.Errorf("%w: impl is missing", ErrClaims)
	case n.spec && c.Spec == "":
		return fmt.Errorf("%w: spec is missing", ErrClaims)
	case n.user && c.User == "":
		return fmt.Errorf("%w: user is missing", ErrClaims)
	}
	if c.Impl != "" {
		if err := address.ValidSegment(c.Impl); err != nil {
			return fmt.Errorf("%w: impl: %w", ErrClaims, err)
		}
	}
	if c.User != "" {
		if err := address.ValidSegment(c.User); err != nil {
			return fmt.Errorf("%w: user: %w", ErrClaims, err)
		}
	}
	if c.Spec != "" {
		if err := checkPattern(c.Spec); err != nil {
			return fmt.Errorf("%w: spec: %w", ErrClaims, err)
		}
	}
	return nil
}

// maxUnix is the last second of the year 9999. Later times are rejected.
const maxUnix = 253402300799

// parseClaims decodes a token's payload. Names are case-sensitive and types are strict, so
// that a token is never ambiguous. Unknown claims are ignored. Errors wrap ErrClaims and do
// not quote the payload.
func parseClaims(payload []byte) (Claims, error) {
	var m map[string]json.RawMessage
	if err := json.Unmarshal(payload, &m); err != nil || m == nil {
		return Claims{}, fmt.Errorf("%w: the payload is not a JSON object", ErrClaims)
	}
	var c Claims
	fields := []struct {
		name string
		want string
		read func(json.RawMessage) bool
	}{
		{"sub", "a string", stringInto(&c.Subject)},
		{"kind", "a string", stringInto(&c.Kind)},
		{"workspaces", "a list of strings or '*'", func(raw json.RawMessage) bool {
			var one string
			if json.Unmarshal(raw, &one) == nil {
				c.Workspaces = []string{one}
				return one == AllWorkspaces
			}
			return json.Unmarshal(raw, &c.Workspaces) == nil
		}},
		{"impl", "a string", stringInto(&c.Impl)},
		{"spec", "a string", stringInto(&c.Spec)},
		{"user", "a string", stringInto(&c.User)},
		{"roles", "a list of strings", func(raw json.RawMessage) bool { return json.Unmarshal(raw, &c.Roles) == nil }},
		{"jti", "a string", stringInto(&c.ID)},
		{"iss", "a string", stringInto(&c.Issuer)},
		{"aud", "a string or a list of strings", func(raw json.RawMessage) bool {
			var one string
			if json.Unmarshal(raw, &one) == nil {
				c.Audience = []string{one}
				return true
			}
			return json.Unmarshal(raw, &c.Audience) == nil
		}},
		{"iat", "a time in seconds", timeInto(&c.IssuedAt)},
		{"nbf", "a time in seconds", timeInto(&c.NotBefore)},
		{"exp", "a time in seconds", timeInto(&c.ExpiresAt)},
	}
	for _, f := range fields {
		raw, ok := m[f.name]
		if !ok {
			continue
		}
		// Unmarshal would treat null like an absent claim.
		if string(raw) == "null" || !f.read(raw) {
			return Claims{}, fmt.Errorf("%w: %s is not %s", ErrClaims, f.name, f.want)
		}
	}
	return c, nil
}

func stringInto(to *string) func(json.RawMessage) bool {
	return func(raw json.RawMessage) bool { return json.Unmarshal(raw, to) == nil }
}

func timeInto(to *time.Time) func(json.RawMessage) bool {
	return func(raw json.RawMessage) bool {
		var seconds float64
		if json.Unmarshal(raw, &seconds) != nil || !(seconds >= 0 && seconds <= maxUnix) {
			return false
		}
		whole, fraction := math.Modf(seconds)
		*to = time.Unix(int64(whole), int64(fraction*float64(time.Second))).UTC()
		return true
	}
}

// encode returns the claims as a token's payload, without the empty ones.
func (c *Claims) encode() ([]byte, error) {
	m := map[string]any{}
	put := func(name, value string) {
		if value != "" {
			m[name] = value
		}
	}
	at := func(name string, t time.Time) {
		if !t.IsZero() {
			m[name] = t.Unix()
		}
	}
	put("sub", c.Subject)
	put("kind", c.Kind)
	put("impl", c.Impl)
	put("spec", c.Spec)
	put("user", c.User)
	put("jti", c.ID)
	put("iss", c.Issuer)
	at("iat", c.IssuedAt)
	at("nbf", c.NotBefore)
	at("exp", c.ExpiresAt)
	switch {
	case c.coversAll():
		m["workspaces"] = AllWorkspaces
	case len(c.Workspaces) > 0:
		m["workspaces"] = c.Workspaces
	}
	if len(c.Roles) > 0 {
		m["roles"] = c.Roles
	}
	switch len(c.Audience) {
	case 0:
	case 1:
		m["aud"] = c.Audience[0]
	default:
		m["aud"] = c.Audience
	}
	return json.Marshal(m)
}
