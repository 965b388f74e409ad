package cli

import (
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// state says, for the overview of operators, whether the gateway takes clients, and how
// what it depends on was when it was looked at last.
func (g *running) state() (ready bool, parts []*adminv1.Dependency) {
	for _, r := range g.health.Last() {
		d := &adminv1.Dependency{Name: r.Name, Ok: r.Err == nil}
		if r.Err != nil {
			d.Reason = r.Err.Error()
		}
		parts = append(parts, d)
	}
	return g.ready.Load(), parts
}
