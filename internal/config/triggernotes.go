package config

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
)

// foreignWildcard matches what NATS, MQTT, SQL, shells and regular expressions have in their patterns.
var foreignWildcard = regexp.MustCompile(`[>+%?,|{}()\[\]^$\\ ]`)

// triggerNotes returns notes on the triggers that are valid, but probably miss their events.
func (c *Config) triggerNotes() (notes Problems) {
	for i, t := range c.Triggers {
		note := func(option, format string, args ...any) {
			notes = append(notes, Problem{Key: fmt.Sprintf("triggers[%d].%s", i, option), Source: c.sources["triggers"], Text: fmt.Sprintf(format, args...)})
		}
		if mark := foreignWildcard.FindString(t.Filter.String()); mark != "" {
			note("filter", "is %s, in which %q matches only itself; a filter is one pattern, with * for one segment and a final # for the rest",
				describe(t.Filter.String()), mark)
		}
		for _, source := range t.Sources {
			name, isHook := strings.CutPrefix(source, topology.HookSource)
			if !isHook {
				continue
			}
			if option, why := c.missesHook(&t, name); why != "" {
				note(option, "matches no event of %s, because %s", source, why)
			}
		}
	}
	return notes
}

// missesHook returns the option of a trigger that excludes all events of a hook, and why. Otherwise both are empty.
func (c *Config) missesHook(t *topology.Trigger, name string) (option, why string) {
	i := slices.IndexFunc(c.Hooks, func(h Hook) bool { return h.Name == name })
	if i < 0 {
		return "source", fmt.Sprintf("this configuration has no hook %q", name)
	}
	hook := &c.Hooks[i]
	if to, _ := topology.ParseHookTarget(hook.To); !to.MayReach(t.From) {
		return "from", "that hook sends to " + hook.To
	}
	if t.Filter == nil {
		return "", ""
	}
	switch segments := t.Filter.Segments(); {
	case len(segments) > 0 && !segments[0].Any && segments[0].Text != name:
		return "filter", fmt.Sprintf("that hook's subjects begin with %q", name)
	case len(segments) > 2 && hook.Scheme == "github" && len(hook.Type) == 0:
		return "filter", "that hook's subjects have two segments; give the hook `type: [X-GitHub-Event, /action]`"
	}
	return "", ""
}
