package app

import adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"

// state returns the gateway's readiness and the last state of each dependency, for the operators'
// overview.
func (g *running) state() (ready bool, parts []*adminv1.Dependency) {
	for _, r := range g.dependencies() {
		d := &adminv1.Dependency{Name: r.Name, Ok: r.Err == nil}
		if r.Err != nil {
			d.Reason = r.Err.Error()
		}
		parts = append(parts, d)
	}
	return g.ready.Load(), parts
}
