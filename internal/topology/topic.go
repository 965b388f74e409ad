package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
)

// Topic declares the settings of addresses: of one Address, or of those with a
// Prefix, in a Workspace, or both.
type Topic struct {
	Prefix    address.Prefix // 0: all
	Workspace string         // "": all
	Address   address.Address
	// Observers says that others than workers read the addresses as well.
	Observers bool
	Settings
	// Given are the options that were set, below the topic: "ack.mode".
	Given map[string]bool
}

// String names what the topic is declared for.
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

// prefixes are those of the addresses that the topic may be of.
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

// hasWorkspace reports whether addresses of the prefix name a workspace under
// which their messages are found: those of metrics are stored without one.
func hasWorkspace(p address.Prefix) bool {
	return strings.Contains(p.Format(), "{workspace}") && p != address.PrefixMetric
}

// JudgeTopics reports what is wrong with declared topics: each by itself, two of
// the same, and buffers that take more than maxBytes together.
func JudgeTopics(topics []Topic, maxBytes int64) []Fault {
	var faults []Fault
	seen := map[string]int{}
	var sum int64
	for i := range topics {
		t := &topics[i]
		path := at(i)
		if t.String() == "" {
			continue // its name could not be read, which is told already
		}
		if j, twice := seen[t.String()]; twice {
			faults = append(faults, faultf(path, Twice, "%s is already declared by %s; expected only one declaration", t, at(j)))
		} else {
			seen[t.String()] = i
		}
		own, bytes := t.judge(path)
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

// judge reports what is wrong with one topic, and the bytes that its buffers may
// take: those of one address for each prefix that it is of.
func (t *Topic) judge(path string) (faults []Fault, bytes int64) {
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
		worst = Exclusive // of several, the one that can least
	}
	faults = t.Judge(path, worst)
	if worst != Broadcast { // what else all would need is no remedy here
		faults = slices.DeleteFunc(faults, func(f Fault) bool { return f.Code == AllRequiresDisconnect || f.Code == AllRequiresTracking })
	}
	if t.Given["capacity"] { // one number for both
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
	return append(faults, t.judgeRetry(path)...), bytes
}

// JudgeRetention reports the topics whose retention is too short, or longer than
// that of the log, which is 0 if it has no end.
func JudgeRetention(topics []Topic, log time.Duration) []Fault {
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

// Table answers what is declared of an address. It is immutable and safe for
// concurrent use; nil and the zero value declare nothing.
type Table struct {
	addresses  map[string]*Topic
	prefixed   map[place]*Topic
	prefixes   map[address.Prefix]*Topic
	workspaces map[string]*Topic
}

type place struct {
	prefix    address.Prefix
	workspace string
}

// NewTable makes a table of topics without faults.
func NewTable(topics []Topic) *Table {
	t := &Table{
		addresses: map[string]*Topic{}, prefixed: map[place]*Topic{},
		prefixes: map[address.Prefix]*Topic{}, workspaces: map[string]*Topic{},
	}
	for i := range topics {
		switch d := &topics[i]; {
		case !d.Address.IsZero():
			t.addresses[d.Address.String()] = d
		case d.Prefix != 0 && d.Workspace != "":
			t.prefixed[place{d.Prefix, d.Workspace}] = d
		case d.Prefix != 0:
			t.prefixes[d.Prefix] = d
		default:
			t.workspaces[d.Workspace] = d
		}
	}
	return t
}

// Of returns what is declared of an address: by its own name, else for its
// prefix in its workspace, else for its prefix, else for its workspace. It is nil
// if nothing is: then the bounds of the runtime hold.
func (t *Table) Of(a address.Address) *Settings {
	if d := t.find(a); d != nil {
		return &d.Settings
	}
	return nil
}

// Observable reports whether an address of workers may have observers: unless it
// is declared that it has none.
func (t *Table) Observable(a address.Address) bool {
	d := t.find(a)
	return d == nil || d.Observers || !d.Given["observers"]
}

// FairBounds are how many messages of each sender, and how many bytes in all, wait
// for a reader of an address who takes senders in turn; 0 where it was not set.
func (t *Table) FairBounds(a address.Address) (messages, bytes int) {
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

// MaxAge is the retention of an address, by the first declaration that has one in
// the order of [Table.Of]; 0 if none has.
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

// matching returns the declarations of an address, the most particular first; nil
// stands for one that was not made.
func (t *Table) matching(a address.Address) (all [4]*Topic) {
	if t == nil || len(t.addresses)+len(t.prefixed)+len(t.prefixes)+len(t.workspaces) == 0 {
		return all
	}
	all[0], all[2] = t.addresses[a.String()], t.prefixes[a.Prefix()]
	if ws := a.Workspace(); ws != "" && hasWorkspace(a.Prefix()) {
		all[1], all[3] = t.prefixed[place{a.Prefix(), ws}], t.workspaces[ws]
	}
	return all
}
