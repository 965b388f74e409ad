package topology

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// MaxRoutes bounds the routes, because each is matched against every message of its source's
// partitions.
const MaxRoutes = 256

// MaxHops is how often a message may be forwarded.
const MaxHops = 8

// Source is the source of a route: one address, or all with a prefix in a workspace.
type Source struct {
	text string
	// begins is the common prefix of its addresses; "" for a single address.
	begins string
}

// ParseSource parses an address, or PREFIX::WORKSPACE. why describes the problem, or is "".
func ParseSource(text string) (s Source, why string) {
	if a, err := address.Parse(text); err == nil {
		switch {
		case a.Prefix() == address.PrefixProgress:
			return s, "is a progress address, which cannot be forwarded"
		case a.Prefix() == address.PrefixMetric && !a.IsMetricAny():
			return s, "is not a separate address: all metrics go to metric::*"
		case a.IsMetricAny():
			a = address.MetricReceiver()
		}
		return Source{text: a.String()}, ""
	}
	prefix, workspace, ok := strings.Cut(text, "::")
	if ok && address.ValidWorkspace(workspace) == nil {
		for _, p := range []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask, address.PrefixTaskBroadcast} {
			if prefix == p.String() {
				return Source{text: text, begins: text + "::"}, ""
			}
		}
	}
	return s, "is neither an address nor one of ag, tu, ta, tb with a workspace"
}

// String returns the source as it is declared.
func (s Source) String() string { return s.text }

// Address returns the source's only address. ok is false if it has several.
func (s Source) Address() (name string, ok bool) { return s.text, s.begins == "" }

// Takes reports whether an address belongs to the source.
func (s Source) Takes(topic string) bool {
	if s.begins == "" {
		return topic == s.text
	}
	return strings.HasPrefix(topic, s.begins)
}

// TakesBytes is Takes for bytes.
func (s Source) TakesBytes(topic []byte) bool {
	if s.begins == "" {
		return string(topic) == s.text
	}
	return len(topic) > len(s.begins) && string(topic[:len(s.begins)]) == s.begins
}

// Route forwards messages from a source to an address, under the permissions of
// a service.
type Route struct {
	// Name identifies the route across restarts and gateways. Its positions are stored under it.
	Name string
	From Source
	// Filter matches the subject. Nil matches every message.
	Filter    *subject.Pattern
	To        address.Address
	Principal address.Address
	// Workspaces are those that the principal acts in; default: those of From and To.
	Workspaces []string
}

// Fingerprint identifies a route by what it forwards, where to and as which principal. It begins
// with a space, which no name does. It is stored, so its format must not change.
func (r *Route) Fingerprint() string {
	filter := ""
	if r.Filter != nil {
		filter = r.Filter.Grammar().String() + " " + r.Filter.String()
	}
	sum := sha256.Sum256([]byte(strings.Join([]string{r.From.text, r.To.String(), r.Principal.String(), filter}, " ")))
	return " " + hex.EncodeToString(sum[:16])
}

// Takes reports whether the route forwards a message. It allocates nothing
// unless there is a filter.
func (r *Route) Takes(topic, subject []byte) bool {
	return r.From.TakesBytes(topic) && (r.Filter == nil || r.Filter.Match(string(subject)))
}

// Covers returns the workspaces that the principal acts in.
func (r *Route) Covers() acl.WorkspaceSet {
	if len(r.Workspaces) > 0 {
		if len(r.Workspaces) == 1 && r.Workspaces[0] == "*" {
			return acl.All()
		}
		return acl.Workspaces(r.Workspaces...)
	}
	return acl.Workspaces(r.To.Workspace(), r.From.workspace())
}

func (s Source) workspace() string {
	if a, err := address.Parse(s.text); err == nil {
		return a.Workspace()
	}
	_, ws, _ := strings.Cut(s.text, "::")
	return ws
}

// CheckRoutes returns the faults of declared routes: a target that the principal can never send to,
// a repeated name, or a cycle. The search for cycles ignores filters.
func CheckRoutes(routes []Route) []Fault {
	var faults []Fault
	if len(routes) > MaxRoutes {
		faults = append(faults, faultf("", OutOfRange, "%d routes are too many; expected at most %d", len(routes), MaxRoutes))
	}
	seen := map[string]int{}
	pipelines := make([]Pipeline, 0, len(routes))
	sources := map[string]Source{}
	for i := range routes {
		r := &routes[i]
		if j, twice := seen[r.Name]; twice {
			faults = append(faults, faultf(at(i)+".name", Twice, "%q is already the name of routes%s; expected a unique name", r.Name, at(j)))
		} else {
			seen[r.Name] = i
		}
		if !r.Principal.IsZero() && !r.To.IsZero() {
			faults = append(faults, r.check(at(i))...)
		}
		if r.To.IsZero() || r.From.text == "" {
			continue
		}
		sources[r.From.text] = r.From
		pipelines = append(pipelines, Pipeline{ID: r.Name, Consumes: []string{r.From.text}, Publishes: []string{r.To.String()}})
	}
	for _, cycle := range FindCycles(pipelines, func(consumed, published string) bool { return sources[consumed].Takes(published) }) {
		names := make([]string, 0, len(cycle))
		for _, node := range cycle {
			names = append(names, strings.TrimPrefix(node, "topic:"))
		}
		faults = append(faults, faultf(at(seen[cycle[1]]), Cycle, "%s is a cycle; routes must not return a message to an earlier address: remove one of %s",
			strings.Join(names, " → "), strings.Join(steps(cycle), ", ")))
	}
	return faults
}

// steps returns the pipelines of a cycle.
func steps(cycle []string) (ids []string) {
	for i := 1; i < len(cycle); i += 2 {
		ids = append(ids, cycle[i])
	}
	return ids
}

// check reports what no rule can allow the route's principal.
func (r *Route) check(path string) []Fault {
	if !acl.CanOpen(acl.Service, r.To.Prefix()) {
		return []Fault{faultf(path+".to", NotPermitted, "%q is not an address that a service may send to; expected prefix ag, ga, tu, ta or tb, or sv or br with a rule", r.To)}
	}
	if ws := r.To.Workspace(); ws != "" && !r.Covers().Covers(ws) {
		return []Fault{faultf(path+".workspaces", NotPermitted, `[%s] omits %s, the route's target workspace; expected a list that includes it, or "*"`, r.Covers(), ws)}
	}
	return nil
}
