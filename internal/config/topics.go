package config

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const topicExample = "[{prefix: ga, capacity: 256}, {address: 'tb::w::impl', queue_on_full: drop_newest}]"

// parseTopics reads the entries of topics.
func parseTopics(raw any) ([]topology.Topic, error) {
	var topics []topology.Topic
	fs := entries(raw, topicExample, func(f *fields) { topics = append(topics, parseTopic(f)) })
	if len(fs) > 0 {
		return topics, fs
	}
	return topics, nil
}

func parseTopic(f *fields) topology.Topic {
	t := topology.Topic{Settings: topology.Defaults(), Given: f.given}
	before := len(*f.faults)
	parseScope(f, &t)
	if before == len(*f.faults) && t.Address.IsZero() && t.Prefix == 0 && t.Workspace == "" {
		*f.faults = append(*f.faults, topology.Fault{Path: f.path, Code: topology.NameEmpty, Text: "names no topic; expected an address, or a prefix, a workspace or both"})
	}
	parseCapacity(f, &t.Settings)
	f.size("max_bytes", &t.Bytes)
	oneOf(f, "on_lag", &t.OnLag, topology.DropOldest, topology.Disconnect)
	oneOf(f, "queue_on_full", &t.OnFull, topology.Block, topology.DropNewest)
	f.flag("observers", &t.Observers)
	f.flag("durable", &t.Durable)
	if r := f.section("retry", "max_attempts, max_crashes, initial_delay, max_delay"); r != nil {
		r.count("max_attempts", &t.Retry.MaxAttempts)
		r.count("max_crashes", &t.Retry.MaxCrashes)
		r.duration("initial_delay", &t.Retry.InitialDelay)
		r.duration("max_delay", &t.Retry.MaxDelay)
		r.end()
	}
	if r := f.section("retention", "max_age"); r != nil {
		r.duration("max_age", &t.MaxAge)
		if v, ok := r.values["max_bytes"]; ok {
			delete(r.values, "max_bytes")
			r.fault("max_bytes", topology.NotCapable, "is set to %s, but addresses share streams; use max_age here, limits.stored_bytes_per_workspace or streams.retention.max_bytes", describe(v))
		}
		r.end()
	}
	if a := f.section("ack", "mode, tracking, max_in_flight, timeout"); a != nil {
		oneOf(a, "mode", &t.Ack.Mode, topology.First, topology.All)
		oneOf(a, "tracking", &t.Ack.Tracking, topology.Disabled, topology.Auto)
		a.count("max_in_flight", &t.Ack.MaxInFlight)
		a.duration("timeout", &t.Ack.Timeout)
		a.end()
	}
	return t
}

// parseScope reads the options that select a topic's addresses.
func parseScope(f *fields, t *topology.Topic) {
	if s, ok := f.text("address", "an address"); ok {
		a, err := address.Parse(s)
		switch {
		case strings.TrimSpace(s) == "":
			f.fault("address", topology.NameEmpty, "is %s; expected an address such as ga::acme", describe(s))
		case err != nil:
			f.fault("address", topology.UnknownValue, "is %s: %v; expected an address such as ga::acme", describe(s), err)
		default:
			t.Address = a
		}
	}
	if s, ok := f.text("prefix", prefixList()); ok {
		for _, p := range address.Prefixes() {
			if p.String() == Keyword(s) {
				t.Prefix = p
			}
		}
		if t.Prefix == 0 {
			f.fault("prefix", topology.UnknownValue, "is %s; expected one of %s", describe(s), prefixList())
		}
	}
	if s, ok := f.text("workspace", "the name of a workspace"); ok {
		if err := address.ValidWorkspace(s); err != nil {
			f.fault("workspace", topology.UnknownValue, "is %s: %v; expected the name of a workspace", describe(s), err)
		} else {
			t.Workspace = s
		}
	}
	if !t.Address.IsZero() && (t.Prefix != 0 || t.Workspace != "") {
		f.fault("address", topology.UnknownValue, "is %s together with a prefix or a workspace; expected only the address", describe(t.Address.String()))
		t.Prefix, t.Workspace = 0, ""
	}
}

func prefixList() string {
	var names []string
	for _, p := range address.Prefixes() {
		names = append(names, p.String())
	}
	return strings.Join(names, ", ")
}

// parseCapacity reads the capacity in messages: one number, or separate ones for queues and rings.
func parseCapacity(f *fields, s *topology.Settings) {
	v, ok := f.get("capacity")
	if !ok {
		return
	}
	if n, ok := whole(v); ok {
		s.Queue, s.Ring = int(n), int(n)
		return
	}
	values, ok := v.(map[string]any)
	if !ok {
		f.fault("capacity", topology.WrongType, "is %s; expected a number of messages, or {queue: …, ring: …}", describe(v))
		return
	}
	delete(f.given, "capacity")
	c := &fields{path: f.path + ".capacity", values: values, faults: f.faults, given: f.given, below: f.below + "capacity."}
	c.count("queue", &s.Queue)
	c.count("ring", &s.Ring)
	c.end()
}

// topicsText formats the topics in YAML's flow form, which parseTopics accepts.
func topicsText(topics []topology.Topic) string {
	if len(topics) == 0 {
		return ""
	}
	list := make([]string, len(topics))
	for i := range topics {
		t := &topics[i]
		var parts []string
		add := func(given, format string, args ...any) {
			if given == "" || t.Given[given] {
				parts = append(parts, fmt.Sprintf(format, args...))
			}
		}
		add("address", "address: %q", t.Address)
		add("prefix", "prefix: %s", t.Prefix)
		add("workspace", "workspace: %q", t.Workspace)
		add("capacity", "capacity: %d", t.Queue)
		switch queue, ring := t.Given["capacity.queue"], t.Given["capacity.ring"]; {
		case queue && ring:
			add("", "capacity: {queue: %d, ring: %d}", t.Queue, t.Ring)
		case queue:
			add("", "capacity: {queue: %d}", t.Queue)
		case ring:
			add("", "capacity: {ring: %d}", t.Ring)
		}
		add("max_bytes", "max_bytes: %d", t.Bytes)
		add("on_lag", "on_lag: %s", t.OnLag)
		add("queue_on_full", "queue_on_full: %s", t.OnFull)
		add("observers", "observers: %t", t.Observers)
		add("durable", "durable: %t", t.Durable)
		add("retry", "retry: {%s}", retryText(t))
		add("retention.max_age", "retention: {max_age: %s}", FormatDuration(t.MaxAge))
		if t.Given["ack"] {
			add("", "ack: {mode: %s, tracking: %s, max_in_flight: %d, timeout: %s}", t.Ack.Mode, t.Ack.Tracking, t.Ack.MaxInFlight, FormatDuration(t.Ack.Timeout))
		}
		list[i] = "{" + strings.Join(parts, ", ") + "}"
	}
	return "[" + strings.Join(list, ", ") + "]"
}

// retryText formats the retry options that a topic declares.
func retryText(t *topology.Topic) string {
	var parts []string
	for _, option := range [][2]string{
		{"max_attempts", strconv.Itoa(t.Retry.MaxAttempts)},
		{"max_crashes", strconv.Itoa(t.Retry.MaxCrashes)},
		{"initial_delay", FormatDuration(t.Retry.InitialDelay)},
		{"max_delay", FormatDuration(t.Retry.MaxDelay)},
	} {
		if t.Given["retry."+option[0]] {
			parts = append(parts, option[0]+": "+option[1])
		}
	}
	return strings.Join(parts, ", ")
}

// quoted formats strings as a list in YAML's flow form.
func quoted(texts []string) string {
	list := make([]string, len(texts))
	for i, s := range texts {
		list[i] = strconv.Quote(s)
	}
	return "[" + strings.Join(list, ", ") + "]"
}
