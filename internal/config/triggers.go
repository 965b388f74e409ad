package config

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

const triggerExample = "[{name: chase, from: 'event::shop', filter: 'order.*.late', call: 'tb::shop::chaser', key: subject.2}]"

// triggerName fits into an address, a lease's name and a metric's label.
var triggerName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$`)

// parseTriggers reads the entries of triggers.
func parseTriggers(raw any) ([]topology.Trigger, error) {
	var triggers []topology.Trigger
	fs := entries(raw, triggerExample, func(f *fields) { triggers = append(triggers, parseTrigger(f)) })
	if len(fs) > 0 {
		return triggers, fs
	}
	return triggers, nil
}

func parseTrigger(f *fields) topology.Trigger {
	t := topology.Trigger{WhenBusy: topology.BusyQueue}
	// option reads a text with read, and records a fault unless accept takes it.
	option := func(read func(name, form string) (string, bool), name, form string, accept func(string) bool) {
		if s, ok := read(name, form); ok && !accept(s) {
			f.fault(name, topology.UnknownValue, "is %s; expected %s", describe(s), form)
		}
	}
	option(f.required, "name", "a name of up to 64 letters, digits, - and _", func(s string) bool {
		t.Name = s
		t.Principal, _ = address.Service("trigger", s)
		return triggerName.MatchString(s)
	})
	option(f.required, "from", "the event address of one workspace, such as event::shop", func(s string) bool {
		t.From, _ = topology.ParseSource(s)
		workspace, isEvent := strings.CutPrefix(s, address.EventPrefix)
		return isEvent && address.ValidWorkspace(workspace) == nil
	})
	t.Filter = parseFilterIn(f, subject.Segmented.String())
	option(f.required, "call", "a pool, an agent or a unique task, such as tb::shop::chaser", func(s string) bool {
		t.To, _ = address.Parse(s)
		return !t.To.IsZero() && topology.Callable(t.To)
	})
	option(f.text, "principal", "the address of a service, such as sv::trigger::orders", func(s string) bool {
		t.Principal, _ = address.Parse(s)
		return t.Principal.Prefix() == address.PrefixService
	})
	const keyForm = "subject, a segment such as subject.2, or a JSON pointer such as /order/id"
	option(f.text, "key", keyForm, func(s string) bool {
		t.Key = topology.EventKey(s)
		return t.Key.Valid()
	})
	oneOf(f, "when_busy", &t.WhenBusy, topology.BusyQueue, topology.BusyExclusive, topology.BusyInterrupt, topology.BusyJoin)
	if t.WhenBusy != topology.BusyQueue && !f.given["key"] {
		f.fault("key", topology.Missing, "is not set, but when_busy: %s concerns the calls of one key; expected %s", t.WhenBusy, keyForm)
	}
	f.duration("since", &t.Since)
	if t.Since < 0 {
		f.fault("since", topology.OutOfRange, "is negative; expected a duration such as 24h")
	}
	return t
}

// triggersText formats the triggers in YAML's flow form, which parseTriggers accepts.
func triggersText(triggers []topology.Trigger) string {
	if len(triggers) == 0 {
		return ""
	}
	list := make([]string, len(triggers))
	for i, t := range triggers {
		text := fmt.Sprintf("name: %q, from: %q, call: %q, principal: %q", t.Name, t.From, t.To, t.Principal)
		if t.Filter != nil {
			text += fmt.Sprintf(", filter: %q", t.Filter)
		}
		if t.Key != "" {
			text += fmt.Sprintf(", key: %q, when_busy: %s", t.Key, t.WhenBusy)
		}
		if t.Since != 0 {
			text += fmt.Sprintf(", since: %s", t.Since)
		}
		list[i] = "{" + text + "}"
	}
	return "[" + strings.Join(list, ", ") + "]"
}
