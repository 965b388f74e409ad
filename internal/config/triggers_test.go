package config

import (
	"fmt"
	"strings"
	"testing"
)

func loadTriggers(text string) (*Config, error) {
	return Load(Options{Mode: Dev, Environ: []string{"AETHER_TRIGGERS=" + text}})
}

func TestBadTriggerNamesItsKey(t *testing.T) {
	const good = "name: a, from: 'event::w', call: 'tb::w::i'"
	renamed := func(name, from string) string {
		return "from: 'event::w', call: 'tb::w::i', name: " + name + ", renamed_from: " + from
	}
	for options, key := range map[string]string{
		"from: 'event::w', call: 'tb::w::i'":              "[0].name",
		"name: 'a b', from: 'event::w', call: 'tb::w::i'": "[0].name",
		"name: a, from: 'ga::w', call: 'tb::w::i'":        "[0].from",
		"name: a, from: 'event::*', call: 'tb::w::i'":     "[0].from",
		"name: a, from: 'event::w', call: 'ga::w'":        "[0].call",
		"name: a, from: 'event::w', call: clerk":          "[0].call",
		good + "}, {" + good:                              "[1].name",
		good + ", filter: 'order*'":                       "[0].filter",
		good + ", key: order.id":                          "[0].key",
		good + ", key: subject.0":                         "[0].key",
		good + ", key: /a~2":                              "[0].key",
		good + ", when_busy: join":                        "[0].key",
		good + ", key: subject, when_busy: reject":        "[0].when_busy",
		good + ", key: []":                                "[0].key",
		good + ", key: [/repo, number]":                   "[0].key",
		good + ", source: payments":                       "[0].source",
		good + ", source: 'tb::w::i'":                     "[0].source",
		good + ", source: 'ta::w::*'":                     "[0].source",
		good + ", source: ''":                             "[0].source",
		good + ", source: []":                             "[0].source",
		good + ", source: ":                               "[0].source",
		good + ", renamed_from: 'a b'":                    "[0].renamed_from",
		good + "}, {" + renamed("b", "a"):                 "[1].renamed_from",
		renamed("b", "a") + "}, {" + renamed("c", "a"):    "[1].renamed_from",
		good + ", since: -1h":                             "[0].since",
		good + ", principal: 'us::ann::1'":                "[0].principal",
		good + ", to: 'tb::w::i'":                         "[0].to",
	} {
		_, err := loadTriggers("[{" + options + "}]")
		if err == nil || !strings.Contains(err.Error(), "triggers"+key) {
			t.Errorf("%s: got %v, want an error about %s", options, err, key)
		}
	}
}

func TestTriggersPrintAsTheyAreRead(t *testing.T) {
	const text = `[{name: "a", from: "event::w", call: "ag::v::i::1", principal: "sv::x::y", filter: "order.#", key: "/id", when_busy: join, since: 24h0m0s}, ` +
		`{name: "c", from: "event::w", call: "tb::w::i", principal: "sv::trigger::b", renamed_from: "b", source: "br::hook", key: ["/repo", "subject.2"], when_busy: queue}]`
	c, err := loadTriggers(text)
	if err != nil {
		t.Fatal(err)
	}
	if got := triggersText(c.Triggers); got != text {
		t.Errorf("got %s", got)
	}
}

func TestFilterInACommentIsAnError(t *testing.T) {
	const entry = "- name: a\n  from: event::w\n  call: tb::w::i\n"
	for text, want := range map[string]string{
		entry + "  filter: #.paid\n":                  "triggers[0].filter",
		entry + "  filter:  #.paid\n  key: subject\n": "triggers[0].filter",
		"- filter: #.paid\n " + entry[1:]:             "triggers[0].filter",
		"- {name: a, filter: #.paid}\n":               "the filter on line 1",
	} {
		_, err := loadTriggers(text)
		if got := fmt.Sprint(err); !strings.Contains(got, want) || !strings.Contains(got, "in quotes") {
			t.Errorf("%s: got %v", text, err)
		}
	}
	for _, rest := range []string{"", " # order.paid", " #"} {
		c, err := loadTriggers(entry + "  filter:" + rest)
		if err != nil || !strings.Contains(fmt.Sprint(c.Notes()), "takes every event") {
			t.Errorf("%q: got %v, %v", rest, c.Notes(), err)
		}
	}
}

func TestWildcardsOfOtherSystemsGetANote(t *testing.T) {
	for filter, want := range map[string]int{"shop.>": 1, "a,b": 1, "shop/+/paid": 1, "a|b": 1, "order.%": 1, "order.*.paid": 0, "shop.orders/create": 0, "a.#": 0} {
		c, err := loadTriggers("[{name: a, from: 'event::w', call: 'tb::w::i', filter: '" + filter + "'}]")
		if err != nil || len(c.Notes()) != want {
			t.Errorf("%s: got %v, %v", filter, c.Notes(), err)
		}
	}
}

func TestTriggerThatCannotMatchItsHookGetsANote(t *testing.T) {
	const hooks = "AETHER_HOOKS=[{name: gh, scheme: github, secret_file: s, to: 'event::w'}, " +
		"{name: pr, scheme: github, type: [X-GitHub-Event, /action], secret_file: s, to: 'event::w'}, " +
		"{name: any, scheme: github, secret_file: s, to: 'event::{/tenant}'}, {name: repo, scheme: github, secret_file: s, to: 'ag::{/tenant}::repo::1'}]"
	for options, want := range map[string]string{
		"from: 'event::w', source: 'br::hook::any'":                                "",
		"from: 'event::w', source: 'br::hook::repo'":                               "sends to ag::{/tenant}::repo::1",
		"from: 'event::w', source: 'br::hook::hg'":                                 `no hook "hg"`,
		"from: 'event::v', source: 'br::hook::gh'":                                 "sends to event::w",
		"from: 'event::w', source: 'br::hook::gh', filter: push":                   `begin with "gh"`,
		"from: 'event::w', source: 'br::hook::gh', filter: gh.pull_request.opened": "/action",
		"from: 'event::w', source: 'br::hook::pr', filter: pr.pull_request.opened": "",
		"from: 'event::w', source: 'br::hook::gh', filter: '*.push.#'":             "",
		"from: 'event::w', source: 'br::hook::gh', filter: '#'":                    "",
		"from: 'event::v', source: ['br::hook', 'ag::v'], filter: push":            "",
	} {
		c, err := Load(Options{Mode: Dev, Environ: []string{hooks, "AETHER_TRIGGERS=[{name: a, call: 'tb::w::i', " + options + "}]"}})
		if err != nil {
			t.Fatal(err)
		}
		if notes := c.Notes(); (len(notes) == 0) != (want == "") || !strings.Contains(fmt.Sprint(notes), want) {
			t.Errorf("%s: got %v, want %q", options, notes, want)
		}
	}
}
