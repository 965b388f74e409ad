package config

import (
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
		return triggerName.MatchString(s)
	})
	option(f.text, "renamed_from", "the first name that the trigger had", func(s string) bool {
		t.RenamedFrom = s
		return triggerName.MatchString(s)
	})
	t.Principal, _ = address.Service("trigger", t.ID())
	option(f.required, "from", "the event address of one workspace, such as event::shop", func(s string) bool {
		t.From, _ = topology.ParseSource(s)
		workspace, isEvent := strings.CutPrefix(s, address.EventPrefix)
		return isEvent && address.ValidWorkspace(workspace) == nil
	})
	t.Sources = parseSources(f)
	t.Filter = parseFilterIn(f, subject.Segmented.String())
	option(f.required, "call", "a pool, an agent or a unique task, such as tb::shop::chaser", func(s string) bool {
		t.To, _ = address.Parse(s)
		return !t.To.IsZero() && topology.Callable(t.To)
	})
	option(f.text, "principal", "the address of a service, such as sv::trigger::orders", func(s string) bool {
		t.Principal, _ = address.Parse(s)
		return t.Principal.Prefix() == address.PrefixService
	})
	const keyForm = "subject, a segment such as subject.2, a JSON pointer such as /order/id, or a list of these"
	for _, s := range f.list("key", keyForm) {
		t.Key = append(t.Key, topology.EventKey(s))
		if !topology.EventKey(s).Valid() {
			f.fault("key", topology.UnknownValue, "is %s; expected %s", describe(s), keyForm)
		}
	}
	if list, isList := f.values["key"].([]any); isList && len(list) == 0 {
		f.fault("key", topology.Missing, "is empty; expected %s", keyForm)
	}
	oneOf(f, "when_busy", &t.WhenBusy, topology.BusyQueue, topology.BusyExclusive, topology.BusyInterrupt, topology.BusyJoin)
	if t.WhenBusy != topology.BusyQueue && !f.given["key"] {
		f.fault("key", topology.Missing, "is not set, but when_busy: %s concerns the calls of one key; expected %s", t.WhenBusy, keyForm)
	}
	t.DefaultBusy = f.given["key"] && !f.given["when_busy"]
	f.duration("since", &t.Since)
	if t.Since < 0 {
		f.fault("since", topology.OutOfRange, "is negative; expected a duration such as 24h")
	}
	return t
}

// senderPrefix matches the first segments of an address that can send events.
var senderPrefix = regexp.MustCompile(`^((ag|tu|ta)(::[^:*#,]+(:[^:*#,]+)*){0,3}|(br|sv|us|wfe)(::[^:*#,]+(:[^:*#,]+)*){0,2})$`)

// parseSources rejects an empty value, which would allow every sender.
func parseSources(f *fields) []string {
	const form = "the first whole segments of a sender's address, such as br::hook::payments or ta::shop::packer, or a list of these"
	if value, named := f.values["source"]; named && isEmpty(value) && value != "" {
		f.fault("source", topology.Missing, "is empty; expected %s", form)
	}
	sources := f.list("source", form)
	for i, s := range sources {
		sources[i] = strings.TrimSuffix(s, "::")
		if !senderPrefix.MatchString(sources[i]) {
			f.fault("source", topology.UnknownValue, "is %s; expected %s", describe(s), form)
		}
	}
	return sources
}

// triggersText formats the triggers in YAML's flow form, which parseTriggers accepts.
func triggersText(triggers []topology.Trigger) string {
	if len(triggers) == 0 {
		return ""
	}
	list := make([]string, len(triggers))
	for i := range triggers {
		list[i] = triggers[i].Declaration().String()
	}
	return "[" + strings.Join(list, ", ") + "]"
}
