package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Topic declares the settings of addresses: of one Address, or of those with a
// Prefix, in a Workspace, or both.
type Topic struct {
	Prefix    address.Prefix // 0: all
	Workspace string         // "": all
	Address   address.Address
	// Observers reports that sessions may watch the pool.
	Observers bool
	Settings
	// Given holds the options that were set, such as "ack.mode".
	Given map[string]bool
}

// String names the addresses of the topic.
func (t *Topic) String() string {
	var parts []string
	if !t.Address.IsZero() {
		parts = append(parts, "address "+t.Address.String())
	}
	if t.Prefix != 0 {
		parts = append(parts, "prefix "+t.Prefix.String())
	}
	if t.Workspace != "" {
		parts = append(parts, "workspace "+t.Workspace)
	}
	return strings.Join(parts, ", ")
}

// prefixes returns the prefixes that the topic may match.
func (t *Topic) prefixes() []address.Prefix {
	switch {
	case !t.Address.IsZero():
		return []address.Prefix{t.Address.Prefix()}
	case t.Prefix != 0:
		return []address.Prefix{t.Prefix}
	}
	var list []address.Prefix
	for _, p := range address.Prefixes() {
		if hasWorkspace(p) {
			list = append(list, p)
		}
	}
	return list
}

// hasWorkspace reports whether the stored addresses with a prefix contain a workspace. Those of
// metrics do not.
func hasWorkspace(p address.Prefix) bool {
	return strings.Contains(p.Format(), "{workspace}") && p != address.PrefixMetric
}

// CheckTopics returns the faults of declared topics: those of each topic, repeated declarations,
// and buffers that exceed maxBytes together.
func CheckTopics(topics []Topic, maxBytes int64) []Fault {
	var faults []Fault
	seen := map[string]int{}
	var sum int64
	for i := range topics {
		t := &topics[i]
		path := at(i)
		if t.String() == "" {
			continue // its invalid name is already reported
		}
		if j, twice := seen[t.String()]; twice {
			faults = append(faults, faultf(path, Twice, "%s is already declared by %s; expected only one declaration", t, at(j)))
		} else {
			seen[t.String()] = i
		}
		own, bytes := t.check(path)
		faults = append(faults, own...)
		sum += bytes
	}
	if sum > maxBytes && len(faults) == 0 {
		faults = append(faults, faultf("", TooMuch, "%d topics declare buffers of %d bytes in total; expected at most the %d bytes of runtime.max_bytes: lower max_bytes of some topics, or raise runtime.max_bytes",
			len(topics), sum, maxBytes))
	}
	return faults
}

func at(i int) string { return fmt.Sprintf("[%d]", i) }

// check returns the faults of one topic, and the size of its buffers for one address of each
// prefix.
func (t *Topic) check(path string) (faults []Fault, bytes int64) {
	if t.Workspace != "" && t.Prefix != 0 && !hasWorkspace(t.Prefix) {
		return []Fault{faultf(path+".workspace", NotCapable, "%q cannot be used with prefix %s, whose messages are not separated by workspace; expected only the prefix", t.Workspace, t.Prefix)}, 0
	}
	prefixes := t.prefixes()
	modes := map[Mode]bool{}
	for _, p := range prefixes {
		mode := ModeOf(p, t.Observers)
		modes[mode] = true
		if mode == Broadcast || mode == Mixed {
			bytes += t.Bytes
		}
		if mode == Balanced || mode == Mixed {
			bytes += t.Bytes
		}
	}
	worst := Exclusive
	for _, mode := range []Mode{Broadcast, Balanced, Mixed} {
		if modes[mode] {
			worst = mode
		}
	}
	if modes[Exclusive] {
		worst = Exclusive // the most restrictive of several
	}
	faults = t.Check(path, worst)
	if worst != Broadcast { // the other requirements of ALL would not help here
		faults = slices.DeleteFunc(faults, func(f Fault) bool { return f.Code == AllRequiresDisconnect || f.Code == AllRequiresTracking })
	}
	if t.Given["capacity"] { // it sets both
		faults = slices.DeleteFunc(faults, func(f Fault) bool { return f.Path == path+".capacity.ring" })
		for i := range faults {
			if faults[i].Path == path+".capacity.queue" {
				faults[i].Path = path + ".capacity"
			}
		}
	}
	capable := func(field string, ok bool, why, accepted string) {
		if t.Given[field] && !ok {
			faults = append(faults, faultf(path+"."+field, NotCapable, "has no effect for %s, %s; it applies only to %s", t, why, accepted))
		}
	}
	const (
		logged   = "which are read from the log, so a slow consumer loses nothing"
		rings    = "addresses with prefix ga, gu, uw, pg or metric, and tb with observers: true"
		buffers  = "addresses with prefix ga, gu, uw, pg, metric or tb"
		queues   = "addresses with prefix tb"
		noReader = "which only their addressees read"
	)
	ring, queue := modes[Broadcast] || modes[Mixed], modes[Balanced] || modes[Mixed]
	capable("on_lag", ring, logged, rings)
	capable("capacity.ring", ring, logged, rings)
	capable("queue_on_full", queue, "which have no worker queue", queues)
	capable("capacity.queue", queue, "which have no worker queue", queues)
	capable("capacity", ring || queue, logged, buffers)
	capable("max_bytes", ring || queue, logged, buffers)
	capable("observers", queue || !t.Observers, noReader, queues)
	capable("retention.max_age", queue || modes[Exclusive], "which keep no backlog for later subscribers", "addresses with prefix ag, tu, ta, tb, us, sv, br or event")
	capable("durable", queue, "which are not worker pools", queues)
	capable("retry", queue || modes[Exclusive], "whose messages are not retried", "addresses with prefix ag, tu, ta, tb, us, sv, br or event")
	return append(faults, t.checkRetry(path)...), bytes
}

// CheckRetention reports the topics whose retention is too short, or longer than the log's. 0 means
// that the log has no limit.
func CheckRetention(topics []Topic, log time.Duration) []Fault {
	var faults []Fault
	for i := range topics {
		path := at(i) + ".retention.max_age"
		switch t := &topics[i]; {
		case t.Given["retention.max_age"] && t.MaxAge < time.Second:
			faults = append(faults, faultf(path, OutOfRange, "%s is too short; expected 1s or more", t.MaxAge))
		case log > 0 && t.MaxAge > log:
			faults = append(faults, faultf(path, OutOfRange, "%s is longer than stream retention; expected at most the %s of streams.retention.max_age", t.MaxAge, log))
		}
	}
	return faults
}

// Table looks up the declarations of an address. It is immutable. Nil and the zero value declare
// nothing.
type Table struct {
	addresses  map[string]*Topic
	prefixed   map[prefixInWorkspace]*Topic
	prefixes   map[address.Prefix]*Topic
	workspaces map[string]*Topic
}

type prefixInWorkspace struct {
	prefix    address.Prefix
	workspace string
}

// NewTable returns a table of topics that have no faults.
func NewTable(topics []Topic) *Table {
	t := &Table{
		addresses: map[string]*Topic{}, prefixed: map[prefixInWorkspace]*Topic{},
		prefixes: map[address.Prefix]*Topic{}, workspaces: map[string]*Topic{},
	}
	for i := range topics {
		switch d := &topics[i]; {
		case !d.Address.IsZero():
			t.addresses[d.Address.String()] = d
		case d.Prefix != 0 && d.Workspace != "":
			t.prefixed[prefixInWorkspace{d.Prefix, d.Workspace}] = d
		case d.Prefix != 0:
			t.prefixes[d.Prefix] = d
		default:
			t.workspaces[d.Workspace] = d
		}
	}
	return t
}

// Of returns the settings of an address, or nil. It prefers a declaration by name, then by prefix
// and workspace, then by prefix, then by workspace.
func (t *Table) Of(a address.Address) *Settings {
	if d := t.find(a); d != nil {
		return &d.Settings
	}
	return nil
}

// Observable reports whether sessions may watch a pool. They may unless its declaration excludes
// it.
func (t *Table) Observable(a address.Address) bool {
	d := t.find(a)
	return d == nil || d.Observers || !d.Given["observers"]
}

// DeclaredBounds returns the declared bounds of an address's ring and fair queues: messages (per sender in
// a fair queue), and bytes in total. 0 means not set.
func (t *Table) DeclaredBounds(a address.Address) (messages, bytes int) {
	d := t.find(a)
	if d == nil {
		return 0, 0
	}
	if d.Given["capacity"] || d.Given["capacity.ring"] {
		messages = d.Ring
	}
	if d.Given["max_bytes"] {
		bytes = int(d.Bytes)
	}
	return messages, bytes
}

// MaxAge returns the retention of an address, from the first declaration that has one in the order
// of [Table.Of], or 0.
func (t *Table) MaxAge(a address.Address) time.Duration {
	for _, d := range t.matching(a) {
		if d != nil && d.MaxAge > 0 {
			return d.MaxAge
		}
	}
	return 0
}

func (t *Table) find(a address.Address) *Topic {
	all := t.matching(a)
	return cmp.Or(all[:]...)
}

// matching returns the declarations of an address, the most specific first. A missing one is nil.
func (t *Table) matching(a address.Address) (all [4]*Topic) {
	if t == nil || len(t.addresses)+len(t.prefixed)+len(t.prefixes)+len(t.workspaces) == 0 {
		return all
	}
	all[0], all[2] = t.addresses[a.String()], t.prefixes[a.Prefix()]
	if ws := a.Workspace(); ws != "" && hasWorkspace(a.Prefix()) {
		all[1], all[3] = t.prefixed[prefixInWorkspace{a.Prefix(), ws}], t.workspaces[ws]
	}
	return all
}
