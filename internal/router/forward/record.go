package forward

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxLapsed bounds the definitions that a record keeps after their last gateway.
const maxLapsed = 16

// Record is what the store knows about a trigger besides its position. It is stored as JSON.
type Record struct {
	// Definitions begins with the newest.
	Definitions []*Definition
	// BeganAt is the time up to which the trigger has read no events. It is zero if the stored record lacks it.
	BeganAt time.Time
	// ScopeChangedAt is when the principal or the workspace of the calls last changed, or zero.
	ScopeChangedAt time.Time
	// Removed is set once a gateway has warned that no configuration has the trigger.
	Removed bool
	// Calls and Skipped count events. A crash can make them inexact.
	Calls, Skipped int64

	stored string // the text that was read
}

// Definition is one version of a trigger. It is live while one of its gateways runs, and lapses with the last.
type Definition struct {
	topology.Trigger `json:"-"`

	Declared topology.Declaration
	// At is when it became live.
	At time.Time
	// Members has its gateways by name, including those that have crashed.
	Members map[string]Member
	// Gateways are the names of the members that run.
	Gateways []string `json:"-"`
}

// Member is a gateway process that has a definition.
type Member struct {
	Instance string
	JoinedAt time.Time
}

// ReadRecord returns the record of a stored identity, which may be empty. runs reports whether a gateway process is alive.
func ReadRecord(ctx context.Context, s store.TriggerRecords, id string, runs func(instance string) bool) (*Record, error) {
	text, err := s.TriggerRecord(ctx, id)
	if err != nil {
		return nil, err
	}
	r := &Record{stored: text}
	if err := json.Unmarshal([]byte(cmp.Or(text, "{}")), r); err != nil {
		return nil, fmt.Errorf("the record of trigger %s: %w", id, err)
	}
	for _, d := range r.Definitions {
		if d.Trigger, err = d.Declared.Trigger(); err != nil {
			return nil, fmt.Errorf("a stored definition of trigger %s: %w", id, err)
		}
		d.Gateways = slices.DeleteFunc(slices.Sorted(maps.Keys(d.Members)), func(name string) bool { return !runs(d.Members[name].Instance) })
	}
	return r, nil
}

// save stores the record's changes, if it has any. It reports false if another gateway has changed it first.
func (r *Record) save(ctx context.Context, s store.TriggerRecords, id string) (bool, error) {
	text, err := json.Marshal(r)
	if err != nil || string(text) == r.stored {
		return err == nil, err
	}
	return s.ReplaceTriggerRecord(ctx, id, r.stored, string(text))
}

// Live returns the live definitions, newest first.
func (r *Record) Live() []*Definition {
	return slices.DeleteFunc(slices.Clone(r.Definitions), func(d *Definition) bool { return len(d.Gateways) == 0 })
}

// Disagreement describes the live definitions if there are several, and otherwise returns "".
func (r *Record) Disagreement() string {
	var texts []string
	for _, d := range r.Live() {
		texts = append(texts, fmt.Sprintf("%s on %s", d.Declared, strings.Join(d.Gateways, ", ")))
	}
	if len(texts) < 2 {
		return ""
	}
	return "the gateways define it differently, and the first definition that matches an event makes its call: " + strings.Join(texts, "; ")
}

// join makes a gateway a member of its definition, unless it is one. A definition that is not live becomes the newest.
func (r *Record) join(t *topology.Trigger, gateway, instance string) {
	r.Removed = false
	if slices.ContainsFunc(r.Definitions, func(d *Definition) bool { return d.Members[gateway].Instance == instance }) {
		return
	}
	r.leave(gateway)
	now := time.Now().UTC()
	own := r.find(t)
	if own == nil || len(own.Gateways) == 0 && own != r.Definitions[0] {
		if len(r.Definitions) > 0 && !t.SharesKeys(&r.Definitions[0].Trigger) {
			r.ScopeChangedAt = now
		}
		own = &Definition{Trigger: *t, Declared: t.Declaration(), At: now, Members: map[string]Member{}}
		r.Definitions = slices.Insert(r.Definitions, 0, own)
	}
	own.Members[gateway], own.Gateways = Member{instance, now}, append(own.Gateways, gateway)
	r.prune()
}

// find returns the newest definition that equals t, or nil.
func (r *Record) find(t *topology.Trigger) *Definition {
	for _, d := range r.Definitions {
		if d.Declared.String() == t.Declaration().String() {
			return d
		}
	}
	return nil
}

func (r *Record) leave(gateway string) {
	for _, d := range r.Definitions {
		delete(d.Members, gateway)
		d.Gateways = slices.DeleteFunc(d.Gateways, func(name string) bool { return name == gateway })
	}
}

// prune removes crashed members and the oldest lapsed definitions. It spares a recent member, which the directory may not list yet.
func (r *Record) prune() {
	lapsed := 0
	r.Definitions = slices.DeleteFunc(r.Definitions, func(d *Definition) bool {
		maps.DeleteFunc(d.Members, func(name string, m Member) bool {
			return !slices.Contains(d.Gateways, name) && time.Since(m.JoinedAt) > time.Minute
		})
		if len(d.Members) > 0 {
			return false
		}
		lapsed++
		return lapsed > maxLapsed
	})
}
