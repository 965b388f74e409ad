package metrics

import "slices"

// Family describes one metric.
type Family struct {
	Name, Type, Help string
	// Label is the metric's own label, or "". Values lists all of its values.
	Label  string
	Values []string
	// ByAgent adds the label "agent", and ByHook the label "hook".
	ByAgent, ByHook bool
}

func (f Family) labels() (names []string) {
	if f.ByAgent {
		names = append(names, "agent")
	}
	if f.ByHook {
		names = append(names, "hook")
	}
	if f.Label != "" {
		names = append(names, f.Label)
	}
	return names
}

// Families lists all metrics but those of Go and the process.
func Families() []Family {
	all := make([]Family, 0, len(table))
	for _, m := range table {
		all = append(all, m.Family)
	}
	return slices.Concat(all, []Family{firstToken}, agentFamilies, triggerFamilies, []Family{hookRejections, build})
}

var build = Family{Name: "aether_build_info", Type: "gauge", Help: "Always 1; the label names the program's version.", Label: "version"}
