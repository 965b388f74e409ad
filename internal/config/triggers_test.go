package config

import (
	"strings"
	"testing"
)

func loadTriggers(text string) (*Config, error) {
	return Load(Options{Mode: Dev, Environ: []string{"AETHER_TRIGGERS=" + text}})
}

func TestBadTriggerNamesItsKey(t *testing.T) {
	const good = "name: a, from: 'event::w', call: 'tb::w::i'"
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
	const text = `[{name: "a", from: "event::w", call: "ag::v::i::1", principal: "sv::x::y", filter: "order.#", key: "/id", when_busy: join, since: 24h0m0s}]`
	c, err := loadTriggers(text)
	if err != nil {
		t.Fatal(err)
	}
	if got := triggersText(c.Triggers); got != text {
		t.Errorf("got %s", got)
	}
}
