package config

import (
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/router/topology"
)

// scenario is a test vector for declarations.
type scenario struct {
	ID, Group, Why string
	Config         struct {
		Name          *string
		Backend       string
		ImplSelection string `json:"impl_selection"`
		Policies      map[string]any
		Receivers     []struct{ Mode, Group string }
		Pipelines     []struct {
			ID                  string
			Consumes, Publishes []string
		}
	}
	Steps []struct {
		Op     string
		Expect map[string]any
	}
}

// vectors decodes the file of test vectors.
func vectors(t *testing.T, into any) {
	t.Helper()
	file := os.Getenv("AETHER_VECTORS")
	if file == "" {
		file = filepath.Join("..", "..", "testdata", "vectors.json")
	}
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(raw, into); err != nil {
		t.Fatal(err)
	}
}

// Topic names are addresses, which have their own vectors. These vectors cover names that count as
// empty.
func TestTopicNameVectors(t *testing.T) {
	t.Parallel()
	var all struct {
		Matchers []struct {
			ID, System, Pattern string
			Expect              any
		}
	}
	vectors(t, &all)
	for _, v := range all.Matchers {
		if v.System != "topic-name" {
			continue
		}
		found := entries([]any{map[string]any{"address": v.Pattern}}, topicExample, func(f *fields) { parseScope(f, new(topology.Topic)) })
		empty := slices.ContainsFunc(found, func(f topology.Fault) bool { return f.Code == topology.NameEmpty })
		if empty != (v.Expect == "empty") {
			t.Errorf("%s: %q has the faults %v, want %v", v.ID, v.Pattern, found, v.Expect)
		}
	}
}

func scenarios(t *testing.T, group string) (list []scenario) {
	t.Helper()
	var all struct{ Scenarios []json.RawMessage }
	vectors(t, &all)
	for _, raw := range all.Scenarios {
		var s scenario
		if err := json.Unmarshal(raw, &struct{ Group *string }{&s.Group}); err != nil || s.Group != group {
			continue
		}
		if err := json.Unmarshal(raw, &s); err != nil {
			t.Errorf("%s: %v", raw, err)
			continue
		}
		list = append(list, s)
	}
	if len(list) == 0 {
		t.Fatalf("there are no vectors of the group %s", group)
	}
	return list
}

// renamed maps the vectors' option names to ours.
var renamed = map[string]string{
	"balanced.queue_capacity": "capacity.queue", "balanced.on_full": "queue_on_full",
	"broadcast.queue_capacity": "capacity.ring", "broadcast.on_lag": "on_lag", "broadcast.ack_mode": "ack.mode",
	"ack_propagation": "ack", "ack_propagation.mode": "ack.tracking", "ack_propagation.max_in_flight": "ack.max_in_flight",
	"ack_propagation.timeout_ms": "ack.timeout",
}

// entryOf converts the policies of a vector to an entry of topics.
func entryOf(policies map[string]any) map[string]any {
	entry := map[string]any{}
	put := func(path string, v any) {
		ours := renamed[path]
		if ours == "" {
			ours = path
		}
		if n, ok := v.(float64); ok && ours == "ack.timeout" {
			v = strconv.Itoa(int(n)) + "ms"
		}
		section, name, nested := strings.Cut(ours, ".")
		if !nested {
			entry[section] = v
			return
		}
		if _, ok := entry[section].(map[string]any); !ok {
			entry[section] = map[string]any{}
		}
		entry[section].(map[string]any)[name] = v
	}
	for _, name := range slices.Sorted(maps.Keys(policies)) {
		block, ok := policies[name].(map[string]any)
		if !ok {
			put(name, policies[name])
			continue
		}
		for option, v := range block {
			put(name+"."+option, v)
		}
	}
	return entry
}

// order is the order in which the vectors expect faults.
var order = []topology.Code{
	topology.NameEmpty, topology.UnknownField, topology.WrongType, topology.UnknownValue, topology.QueueCapacityZero, topology.RingCapacityZero,
	topology.MaxInFlightZero, topology.TimeoutZero, "unsupported_backend", topology.AllRequiresBroadcast, topology.AllRequiresDisconnect, topology.AllRequiresTracking,
}

func (s *scenario) validate() map[string]any {
	entry := entryOf(s.Config.Policies)
	entry["address"] = "ga::w"
	if s.Config.Name != nil && strings.TrimSpace(*s.Config.Name) == "" {
		entry["address"] = *s.Config.Name
	}
	topics, err := parseTopics([]any{entry})
	var found faults
	errors.As(err, &found)
	var readers []topology.Reader
	for _, r := range s.Config.Receivers {
		readers = append(readers, topology.Reader{Mode: topology.Mode(r.Mode), Group: r.Group})
	}
	mode := topology.Infer(readers)
	if s.Config.ImplSelection == "force_mixed" {
		mode = topology.Mixed
	}
	found = append(found, topics[0].Check("", mode)...)
	if s.Config.Backend != "" && !slices.Contains([]string{"memory", "in_memory", "inmemory", "in-memory", "local"}, s.Config.Backend) {
		found = append(found, topology.Fault{Code: "unsupported_backend"})
	}
	for _, code := range order {
		if slices.ContainsFunc(found, func(f topology.Fault) bool { return f.Code == code }) {
			return map[string]any{"error": string(code)}
		}
	}
	d := topics[0].Settings
	return map[string]any{"ok": map[string]any{"mode": string(mode), "policies": map[string]any{
		"balanced":  map[string]any{"queue_capacity": float64(d.Queue), "on_full": string(d.OnFull)},
		"broadcast": map[string]any{"queue_capacity": float64(d.Ring), "on_lag": string(d.OnLag), "ack_mode": string(d.Ack.Mode)},
		"ack_propagation": map[string]any{
			"mode": string(d.Ack.Tracking), "max_in_flight": float64(d.Ack.MaxInFlight), "timeout_ms": float64(d.Ack.Timeout.Milliseconds()),
		},
	}}}
}

// subset reports whether got contains everything in want.
func subset(want, got any) bool {
	w, ok := want.(map[string]any)
	if !ok {
		return cmp.Equal(want, got)
	}
	g, ok := got.(map[string]any)
	for k, v := range w {
		ok = ok && subset(v, g[k])
	}
	return ok
}

func TestConfigVectors(t *testing.T) {
	t.Parallel()
	for _, s := range scenarios(t, "config") {
		for _, step := range s.Steps {
			if got := s.validate(); step.Op != "validate" || !subset(step.Expect, got) {
				t.Errorf("%s (%s): %s: got %v, want %v", s.ID, s.Why, step.Op, got, step.Expect)
			}
		}
	}
}

func TestWiringVectors(t *testing.T) {
	t.Parallel()
	for _, s := range scenarios(t, "wiring") {
		var list []topology.Pipeline
		for _, p := range s.Config.Pipelines {
			list = append(list, topology.Pipeline(p))
		}
		cycles := topology.FindCycles(list, nil)
		got := map[string]any{"ok": true}
		var nodes []string
		if len(cycles) > 0 {
			got, nodes = map[string]any{"error": "cycle"}, slices.Compact(slices.Sorted(slices.Values(cycles[0])))
		}
		for _, step := range s.Steps {
			want := maps.Clone(step.Expect)
			var wanted []string
			for _, node := range asList(want["path"]) {
				wanted = append(wanted, node.(string))
			}
			delete(want, "path")
			slices.Sort(wanted)
			if !cmp.Equal(want, got) || !slices.Equal(slices.Compact(wanted), nodes) {
				t.Errorf("%s (%s): got %v %v, want %v", s.ID, s.Why, got, cycles, step.Expect)
			}
		}
	}
}

func asList(v any) []any {
	list, _ := v.([]any)
	return list
}

// Every fault of topics and routes is reported with its path, its value and the accepted values.
func TestTopicsAndRoutes(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		yaml string
		want []string // each problem's key, a space, and a part of its text
	}{
		{"topics: {}", []string{"topics is a mapping"}},
		{"topics: {ga: {capacity: 1}}", []string{"topics has nested keys; expected a list"}},
		{"topics: [3, {}]", []string{"topics[0] is 3; expected", "topics[1] names no topic"}},
		{"topics: [{prefix: ga, capacity: many, on_lag: 3, max_bytes: 1}]", []string{`topics[0].capacity is "many"`, "topics[0].max_bytes 1 is out of range", "topics[0].on_lag is 3; expected drop_oldest, disconnect"}},
		{"topics: [{prefix: ga, retention: {max_age: 1h}}]", []string{"topics[0].retention.max_age which keep no backlog"}},
		{"topics: [{prefix: ag, retention: {max_age: 8d, max_bytes: 1GiB}}]", []string{"topics[0].retention.max_age longer than stream retention", "topics[0].retention.max_bytes addresses share streams"}},
		{"topics: [{prefix: ag, retention: {max_age: 0s}}, {prefix: tb, retention: 1h}]", []string{"topics[0].retention.max_age 0s is too short", "topics[1].retention expected nested options: max_age"}},
		{"topics: [{prefix: ag, retention: {max_age: soon}}]", []string{"topics[0].retention.max_age expected a duration"}},
		{"topics: [{prefix: ga, capacity: -1}]", []string{"topics[0].capacity -1 is out of range; expected 1 to"}},
		{"topics: [{prefix: ga, capcity: 3, ack: auto}]", []string{`topics[0].ack is "auto"; expected nested options`, "topics[0].capcity did you mean capacity?"}},
		{"topics: [{prefix: xx}, {address: nowhere}, {workspace: receiver0}, {prefix: ga, address: 'ga::w'}]", []string{
			`topics[0].prefix is "xx"`, `topics[1].address is "nowhere"`, `topics[2].workspace is "receiver0"`, "topics[3].address together with a prefix",
		}},
		{"topics: [{prefix: ga}, {prefix: ga}]", []string{"topics[1] already declared by [0]"}},
		{"topics: [{prefix: ag, on_lag: disconnect, queue_on_full: block, capacity: 3}]", []string{"topics[0].capacity has no effect", "topics[0].on_lag read from the log", "topics[0].queue_on_full has no effect"}},
		{"topics: [{prefix: us, workspace: w}]", []string{"topics[0].workspace expected only the prefix"}},
		{"topics: [{prefix: ga, on_lag: disconnect, ack: {mode: all, timeout: 2h}}]", []string{"topics[0].ack.mode ack.tracking", "topics[0].ack.timeout 2h0m0s is out of range"}},
		{"topics: [{prefix: ga, ack: {timeout: 5, max_in_flight: 0}}]", []string{"topics[0].ack.max_in_flight 0 is too small", "topics[0].ack.timeout is 5; expected a duration"}},
		{"topics: [{workspace: w, on_lag: disconnect, ack: {mode: all, tracking: auto}}]", []string{"topics[0].ack.mode only broadcast subscribers"}},
		{"runtime: {max_bytes: 1MiB}\ntopics: [{prefix: ga, max_bytes: 600KiB}, {prefix: tb, max_bytes: 600KiB}]", []string{"topics 2 topics declare buffers of 1228800 bytes in total"}},
		{"routes: [{}]", []string{"routes[0].from is not set", "routes[0].principal is not set", "routes[0].to is not set"}},
		{"routes: [{from: 'pg::w', to: 'tb::w::i', principal: 'ag::w::i::s'}]", []string{`routes[0].from "pg::w" is a progress address`, `routes[0].principal is "ag::w::i::s"; expected the address of a service`}},
		{"routes: [{from: 'us::w', to: 'tb', principal: 'sv::a::b', filter: 'a..b', grammar: glob, workspaces: [[1]]}]", []string{
			`routes[0].filter is "a..b"`, "routes[0].from neither an address", `routes[0].grammar is "glob"; expected one of strict, subtree, segmented`, `routes[0].to is "tb"`, "routes[0].workspaces is a list",
		}},
		{"routes: [{from: 'ga::w', to: 'event::w', principal: 'sv::a::b'}]", []string{`routes[0].to "event::w" is not an address that a service may send to`}},
		{"routes: [{from: 'ga::w', to: 'ga::v', principal: 'sv::a::b', workspaces: [w]}]", []string{"routes[0].workspaces [w] omits v"}},
		{"routes: [{from: 'ga::w', to: 'ga::w', principal: 'sv::a::b'}]", []string{"routes[0] ga::w → ga::w > ga::w → ga::w is a cycle"}},
		{"routes: [{name: a, from: 'ga::w', to: 'ga::v', principal: 'sv::a::b'}, {name: a, from: 'ga::w', to: 'ga::x', principal: 'sv::a::b'}]", []string{`routes[1].name "a" is already the name of routes[0]`}},
		{"routes: [{from: 'ga::w', to: 'tb::w::i', principal: 'sv::a::b', filter: 'ord*'}]", []string{"routes[0].filter must be a whole segment"}},
		{"topics: [{prefix: ag, ack: {mode: all}}]", []string{"topics[0].ack.mode this one is exclusive"}},
		// Valid declarations.
		{"topics: [{prefix: tb, observers: true, capacity: {queue: 7, ring: 9}}, {prefix: ga, workspace: w, on_lag: disconnect, ack: {mode: all, tracking: auto}}]", nil},
		{"routes: [{from: 'ga::w', to: 'tb::w::i', principal: 'sv::a::b', filter: 'a.#'}]", []string{"routes[0].filter grammar: segmented"}},
		{"routes: [{from: 'ga::w', to: 'tb::w::i', principal: 'sv::a::b', filter: 'a.#', grammar: segmented}]", nil},
		{"routes: [{from: 'ag::w', to: 'tb::v::i', principal: 'sv::a::b', filter: 'a.*', grammar: subtree, workspaces: '*'}, {from: 'metric::*', to: 'sv::a::c', principal: 'sv::a::b'}]", nil},
	} {
		_, err := Load(Options{Mode: Serve, Environ: required, File: writeFile(t, test.yaml)})
		var ps Problems
		errors.As(err, &ps)
		for i, p := range ps {
			if i < len(test.want) {
				key, part, _ := strings.Cut(test.want[i], " ")
				if p.Key == key && strings.Contains(p.Text, part) {
					continue
				}
			}
			t.Errorf("%s: problem %d is %s", test.yaml, i, p)
		}
		if len(ps) < len(test.want) {
			t.Errorf("%s: %d problems, want %d: %v", test.yaml, len(ps), len(test.want), ps)
		}
	}
}

// Printed topics and routes can be set again and yield the same declarations.
func TestTopicsAndRoutesArePrinted(t *testing.T) {
	t.Parallel()
	first, err := Load(Options{Mode: Dev, File: writeFile(t, `
topics:
  - {prefix: tb, observers: true, capacity: {queue: 7}, queue_on_full: drop_newest, retention: {max_age: 2d}}
  - {address: "tb::w::i", durable: true, retry: {max_attempts: 5, max_crashes: 1, initial_delay: 1s, max_delay: 2m}}
  - {address: "ga::w", capacity: 3, max_bytes: 1MiB, on_lag: disconnect, ack: {mode: all, tracking: auto, timeout: 1m}}
routes:
  - {from: "metric::*", to: "tb::v::i", principal: "sv::a::b", filter: "a.*", workspaces: [v, "w"]}
`)})
	if err != nil {
		t.Fatal(err)
	}
	var environ []string
	for _, e := range first.Entries() {
		if e.Key == "topics" || e.Key == "routes" {
			environ = append(environ, EnvName(e.Key)+"="+e.Value)
		}
	}
	second, err := Load(Options{Mode: Dev, Environ: environ})
	if err != nil {
		t.Fatal(err)
	}
	compare := cmp.Comparer(func(a, b topology.Route) bool {
		return a.Name == b.Name && a.From == b.From && a.To == b.To && a.Principal == b.Principal && a.Filter.String() == b.Filter.String() &&
			slices.Equal(a.Workspaces, b.Workspaces)
	})
	if diff := cmp.Diff(first.Routes, second.Routes, compare); diff != "" {
		t.Error(diff)
	}
	for i := range first.Topics {
		if a, b := first.Topics[i], second.Topics[i]; a.Settings != b.Settings || a.String() != b.String() || a.Observers != b.Observers {
			t.Errorf("%+v became %+v", a, b)
		}
	}
	notes := first.Notes()
	if !slices.ContainsFunc(notes, func(p Problem) bool {
		return p.Key == "routes[0].filter" && strings.Contains(p.Text, "grammar: subtree")
	}) {
		t.Errorf("no note for a pattern that looks like a subtree: %v", notes)
	}
}

func TestRetryAndDurableOfTopicsAreChecked(t *testing.T) {
	t.Parallel()
	for declaration, want := range map[string]string{
		"{prefix: ag, durable: true}":                             "topics[0].durable",
		"{prefix: ga, retry: {max_attempts: 2}}":                  "topics[0].retry",
		"{prefix: tb, retry: {max_attempts: 0}}":                  "topics[0].retry.max_attempts",
		"{prefix: tb, retry: {max_delay: 2h}}":                    "topics[0].retry.max_delay",
		"{prefix: tb, retry: {initial_delay: 9s, max_delay: 1s}}": "topics[0].retry.initial_delay",
		"{prefix: tb, retry: {maximum_delay: 1s}}":                "maximum_delay",
	} {
		if _, err := Load(Options{Mode: Dev, File: writeFile(t, "topics: ["+declaration+"]")}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", declaration, err)
		}
	}
}
