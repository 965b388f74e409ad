package config

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

const routeExample = "[{from: 'ga::shop', filter: 'order.*', to: 'tb::shop::billing', principal: 'sv::router::main'}]"

// maxRouteName bounds a route's name, which is part of a key in the store.
const maxRouteName = 128

// parseRoutes reads the entries of routes.
func parseRoutes(raw any) ([]topology.Route, error) {
	var routes []topology.Route
	fs := entries(raw, routeExample, func(f *fields) { routes = append(routes, parseRoute(f)) })
	if len(fs) > 0 {
		return routes, fs
	}
	return routes, nil
}

const sourceForm = "an address other than a progress address, or ag, tu, ta or tb with a workspace, such as ag::acme"

func parseRoute(f *fields) topology.Route {
	var r topology.Route
	if s, ok := f.text("name", "a name of up to 128 bytes"); ok {
		if s == "" || len(s) > maxRouteName || printable(s) != s && len(s) <= 80 || strings.TrimSpace(s) != s {
			f.fault("name", topology.NameEmpty, "is %s; expected a name of up to %d bytes", describe(s), maxRouteName)
		} else {
			r.Name = s
		}
	}
	if s, ok := f.required("from", sourceForm); ok {
		from, why := topology.ParseSource(s)
		if why != "" {
			f.fault("from", topology.UnknownValue, "%s %s; expected %s", describe(s), why, sourceForm)
		}
		r.From = from
	}
	r.Filter = parseFilter(f)
	const target, service = "an address such as tb::acme::billing", "the address of a service, such as sv::router::main"
	if s, ok := f.required("to", target); ok {
		a, err := address.Parse(s)
		if err != nil {
			f.fault("to", topology.UnknownValue, "is %s: %v; expected %s", describe(s), err, target)
		}
		r.To = a
	}
	if s, ok := f.required("principal", service); ok {
		a, err := address.Parse(s)
		if err != nil || a.Prefix() != address.PrefixService {
			f.fault("principal", topology.UnknownValue, "is %s; expected %s", describe(s), service)
		} else {
			r.Principal = a
		}
	}
	r.Workspaces = f.list("workspaces", "a list of workspaces, or \"*\"")
	for _, ws := range r.Workspaces {
		if err := address.ValidWorkspace(ws); err != nil && (ws != "*" || len(r.Workspaces) > 1) {
			f.fault("workspaces", topology.UnknownValue, `has %s; expected workspace names, or only "*"`, describe(ws))
			r.Workspaces = nil
			break
		}
	}
	if r.Name == "" {
		r.Name = r.From.String() + " > " + r.To.String()
		if r.Filter != nil {
			r.Name = r.From.String() + " [" + r.Filter.String() + "] > " + r.To.String()
		}
	}
	return r
}

// required reads a string option and records a fault if it is not set.
func (f *fields) required(name, accepted string) (string, bool) {
	s, ok := f.text(name, accepted)
	if !ok && f.values[name] == nil {
		f.fault(name, topology.Missing, "is not set; expected %s", accepted)
	}
	return s, ok
}

// parseFilter reads the filter of a route and its grammar.
func parseFilter(f *fields) *subject.Pattern {
	name := subject.Strict.String()
	oneOf(f, "grammar", &name, subject.Strict.String(), subject.Subtree.String(), subject.Segmented.String())
	return parseFilterIn(f, name)
}

// parseFilterIn reads a filter in the grammar with a name.
func parseFilterIn(f *fields, name string) *subject.Pattern {
	if _, lost := f.values["filter"].(lostInComment); lost {
		f.get("filter")
		f.fault("filter", topology.Missing, quoteFilter)
		return nil
	}
	s, ok := f.text("filter", "a subject pattern")
	if !ok {
		return nil
	}
	grammar, _ := subject.ParseGrammar(name)
	p, err := subject.Compile(grammar, s)
	var broken *subject.Error
	if errors.As(err, &broken) {
		f.fault("filter", topology.UnknownValue, "is %s: in the grammar %s %v; expected a pattern such as order.*.created", describe(s), name, err)
		return nil
	}
	// The # would match only itself, and the route would silently forward nothing.
	if slices.Contains(p.Segments(), subject.Segment{Text: "#"}) {
		f.fault("filter", topology.UnknownValue, "is %s: in the grammar %s # is not a wildcard; expected a final # with grammar: segmented", describe(s), name)
		return nil
	}
	if slices.ContainsFunc(p.Segments(), func(s subject.Segment) bool { return strings.ContainsAny(s.Text, "*#") }) {
		f.fault("filter", topology.UnknownValue, "is %s: a wildcard must be a whole segment; expected a * between dots, such as order.*.created", describe(s))
		return nil
	}
	return p
}

// filterNotes returns a note for each strict filter that was probably meant to match a subtree.
func filterNotes(routes []topology.Route, source Source) (notes Problems) {
	for i := range routes {
		if p := routes[i].Filter; p != nil && p.MeantAsSubtree() {
			notes = append(notes, Problem{Key: fmt.Sprintf("routes[%d].filter", i), Source: source, Text: fmt.Sprintf(
				"%q ends with a *, which matches one segment in the strict grammar; to match all deeper subjects, set grammar: subtree", p)})
		}
	}
	return notes
}

// routesText formats the routes in YAML's flow form, which parseRoutes accepts.
func routesText(routes []topology.Route) string {
	if len(routes) == 0 {
		return ""
	}
	list := make([]string, len(routes))
	for i := range routes {
		r := &routes[i]
		from := r.From.String()
		if from == address.MetricReceiver().String() {
			from = address.MetricAny().String()
		}
		parts := []string{fmt.Sprintf("name: %q, from: %q", r.Name, from)}
		if r.Filter != nil {
			parts = append(parts, fmt.Sprintf("filter: %q, grammar: %s", r.Filter, r.Filter.Grammar()))
		}
		parts = append(parts, fmt.Sprintf("to: %q, principal: %q", r.To, r.Principal))
		if len(r.Workspaces) > 0 {
			parts = append(parts, "workspaces: "+quoted(r.Workspaces))
		}
		list[i] = "{" + strings.Join(parts, ", ") + "}"
	}
	return "[" + strings.Join(list, ", ") + "]"
}
