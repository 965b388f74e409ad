package config

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

var ruleFields = []string{"prefix", "workspace", "address"}

// parseRule reads one rule of streams.placement.
func parseRule(fields map[string]any) (Placement, error) {
	var (
		p    Placement
		errs []error
	)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		text, err := scalar(fields[name])
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", printable(name), err))
			continue
		}
		switch name {
		case "prefix":
			p.Prefix = Keyword(text)
			if !isPrefix(p.Prefix) {
				err = fmt.Errorf("%q is not an address prefix", printable(text))
			}
		case "workspace":
			p.Workspace = text
			err = address.ValidWorkspace(text)
		case "address":
			p.Address = text
			_, err = address.Parse(text)
		default:
			err = errors.New("unknown field")
			if near := suggest(name, ruleFields); near != "" {
				err = fmt.Errorf("unknown field; did you mean %s?", near)
			}
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", printable(name), err))
		}
	}
	switch {
	case len(errs) > 0:
	case (p.Address == "") == (p.Prefix == ""):
		errs = append(errs, errors.New("a rule needs either a prefix or an address, not both"))
	case p.Workspace != "" && !hasWorkspaceFirst(p.Prefix):
		errs = append(errs, fmt.Errorf("workspace: cannot be used with prefix %s, whose addresses do not begin with a workspace", p.Prefix))
	}
	return p, errors.Join(errs...)
}

func isPrefix(s string) bool {
	return slices.ContainsFunc(address.Prefixes(), func(p address.Prefix) bool { return p.String() == s })
}

// Match returns what the rule matches: an exact address, or the beginning of addresses. The other
// result is empty.
func (p Placement) Match() (equals, begins string) {
	switch {
	case p.Address != "":
		return p.Address, ""
	case p.Workspace == "":
		return "", p.Prefix + "::"
	case wholeWorkspace(p.Prefix):
		return p.Prefix + "::" + p.Workspace, ""
	default:
		return "", p.Prefix + "::" + p.Workspace + "::"
	}
}

// wholeWorkspace reports whether each workspace has exactly one address with the prefix.
func wholeWorkspace(prefix string) bool {
	switch prefix {
	case "ga", "gu", "pg", "event":
		return true
	}
	return false
}

func hasWorkspaceFirst(prefix string) bool {
	switch prefix {
	case "ag", "tu", "ta", "tb":
		return true
	}
	return wholeWorkspace(prefix)
}

// covers reports whether p matches every address that later matches, which makes later unreachable.
func (p Placement) covers(later Placement) bool {
	equals, begins := p.Match()
	laterEquals, laterBegins := later.Match()
	if begins == "" {
		return equals == laterEquals
	}
	return strings.HasPrefix(laterEquals+laterBegins, begins)
}
