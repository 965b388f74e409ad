package journal

import (
	"maps"
	"slices"
	"strconv"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

type entry = aetherv1.JournalEntry

const (
	kindBegin   = aetherv1.JournalEntry_KIND_BEGIN
	kindEnd     = aetherv1.JournalEntry_KIND_END
	kindAbandon = aetherv1.JournalEntry_KIND_ABANDON
	kindWrite   = aetherv1.JournalEntry_KIND_WRITE
	kindShow    = aetherv1.JournalEntry_KIND_SHOW
	kindResult  = aetherv1.JournalEntry_KIND_RESULT
	kindCut     = aetherv1.JournalEntry_KIND_CUT
	kindRetry   = aetherv1.JournalEntry_KIND_RETRY
	kindPart    = aetherv1.JournalEntry_KIND_PART
	kindReopen  = aetherv1.JournalEntry_KIND_REOPEN
	kindTry     = aetherv1.JournalEntry_KIND_TRY
)

// The error codes of steps that did not simply fail.
const (
	CodeRetryAfter = "RETRY_AFTER"
	CodeDrop       = "DROP"
	CodeUnstorable = "UNSTORABLE"
)

// The entries that belong to no operation. The name of the first is the call's version.
const (
	versionType Type   = "version"
	forgivenID  string = "forgiven:#0"
)

// fact returns an entry outside the order.
func fact(id, label string) *entry {
	return &entry{Kind: kindResult, Id: id, Label: label, Result: &Result{}}
}

func isOutcome(e *entry) bool { return e.GetKind() == kindEnd || e.GetKind() == kindAbandon }

// order is the folded state of a journal. It does no I/O, and never changes an entry.
type order struct {
	entries []*entry // what a replay repeats
	begins  map[string]*entry
	results map[string]*Result
	loose   []*entry // the outcomes that have lost their place, oldest first
	showing *entry   // the SHOW of the question that takes a reply
	// unanswered has the label of the SHOW of each question whose reply would count, even if it is abandoned.
	unanswered map[string]string
	// askedAgain has the questions that a CUT has voided while they had no equal, until their next BEGIN.
	askedAgain map[string]bool
	// included has the accesses to the state that stored values include, by interrupted step and key.
	included map[string]map[string][]*access

	stale     map[string]bool    // the children that the gateway must start again if they have failed
	reopened  map[string]bool    // the failures before the tail that the next RETRY voids
	repeats   map[string]int     // by step, after RETRY_AFTER
	tries     map[string]*entry  // the last TRY of each step that has no result yet
	inherited map[string]*Result // the results of earlier attempts
	attempt   int32
	strikes   int // the divergences in a row that have cost a question its reply

	version int // from 1 on, the call is strict
	// required has the operations that a strict run must repeat, each with the count of requirements before it.
	required     map[string]int
	requirements int
}

func newOrder() *order {
	return &order{
		begins: map[string]*entry{}, results: map[string]*Result{}, reopened: map[string]bool{}, repeats: map[string]int{},
		tries: map[string]*entry{}, unanswered: map[string]string{}, included: map[string]map[string][]*access{}, attempt: 1,
		required: map[string]int{}, askedAgain: map[string]bool{},
	}
}

func (o *order) apply(e *entry) {
	switch e.GetKind() {
	case kindBegin:
		o.entries = append(o.entries, e)
		o.begins[e.GetId()] = e
		delete(o.askedAgain, e.GetId())
		o.require(e.GetId())
		clear(o.reopened)
	case kindWrite:
		o.entries = append(o.entries, e)
	case kindShow:
		o.entries = append(o.entries, e)
		o.showing = e
		o.unanswered[e.GetId()] = e.GetLabel()
	case kindEnd, kindAbandon:
		o.entries = append(o.entries, e)
		o.close(e)
		if typeOf(e.GetId()) == Ask && o.looseIndex(e.GetId()) < 0 {
			o.strikes = 0
		}
		o.dropLoose(e.GetId())
	case kindResult:
		o.applyResult(e)
	case kindCut:
		costReply := o.cut(int(e.GetPosition()), e.GetAtMs())
		if costReply {
			o.strikes++
		}
	case kindReopen:
		o.reopened[e.GetId()] = true
	case kindTry:
		o.tries[e.GetId()] = e
		delete(o.included, nameOf(e.GetId()))
	case kindRetry:
		o.retry(e)
	}
}

func (o *order) applyResult(e *entry) {
	switch id := e.GetId(); {
	case typeOf(id) == versionType:
		o.version, _ = strconv.Atoi(nameOf(id)) // a malformed one counts as 0, as at the gateway
		o.strikes = 0
	case id == forgivenID:
		delete(o.required, e.GetLabel())
		if i := o.looseIndex(e.GetLabel()); i >= 0 && o.loose[i].GetKind() == kindAbandon {
			o.dropLoose(e.GetLabel())
		}
	case typeOf(id) == Step:
		o.require(id) // a late write has no BEGIN
		o.close(e)
	default:
		o.close(e)
	}
}

func (o *order) require(id string) {
	if _, known := o.required[id]; !known {
		o.required[id] = o.requirements
		o.requirements++
	}
}

// requiredIDs returns the required operations, oldest first.
func (o *order) requiredIDs() []string {
	return slices.SortedFunc(maps.Keys(o.required), func(a, b string) int { return o.required[a] - o.required[b] })
}

func (o *order) close(e *entry) {
	if e.GetResult() != nil {
		o.results[e.GetId()] = e.GetResult()
		delete(o.tries, e.GetId())
		delete(o.unanswered, e.GetId())
		if typeOf(e.GetId()) == Step {
			delete(o.included, nameOf(e.GetId()))
		}
		o.include(e.GetResult().GetIncluded())
	}
	if o.showing.GetId() == e.GetId() {
		o.showing = nil
	}
}

func (o *order) looseIndex(id string) int {
	return slices.IndexFunc(o.loose, func(e *entry) bool { return e.GetId() == id })
}

func (o *order) dropLoose(id string) {
	if i := o.looseIndex(id); i >= 0 { // it is usually near the start, so the older ones move
		copy(o.loose[1:], o.loose[:i])
		o.loose = o.loose[1:]
	}
}

// isDistinct reports whether a question has a key or data that no other question of the call has.
func (o *order) isDistinct(question string) bool {
	label := o.begins[question].GetLabel()
	if label == "" {
		return false
	}
	for id, begin := range o.begins {
		if id != question && begin.GetLabel() == label {
			return false
		}
	}
	return true
}

func (o *order) isFailure(e *entry) bool {
	if e.GetKind() == kindAbandon {
		return !typeOf(e.GetId()).isTimer()
	}
	return e.GetKind() == kindEnd && o.results[e.GetId()].GetFailed()
}

// tail returns the last entries, whose failures are not final.
func tail(entries []*entry) []*entry {
	for i, e := range slices.Backward(entries) {
		if e.GetKind() == kindBegin && typeOf(e.GetId()).commits() {
			return entries[i+1:]
		}
	}
	return entries
}

func (o *order) cut(position int, atMS int64) (costReply bool) {
	position = min(position, len(o.entries))
	rest := slices.Concat(o.entries[position:], o.loose)
	o.entries, o.loose = o.entries[:position], nil
	for _, e := range rest {
		switch t := typeOf(e.GetId()); {
		case e.GetKind() == kindAbandon && (t.isTimer() || t == Ask || t == Get || t == Receive || t == Messages):
			o.restartTimer(e.GetId(), atMS)
		case isOutcome(e):
			o.loose = append(o.loose, e)
		}
	}
	for id := range o.withoutOutcome() {
		if typeOf(id) != Ask || o.isDistinct(id) {
			continue
		}
		costReply = costReply || o.results[id] != nil
		isEqual := func(other string) bool { return other != id && prefixOf(other) == prefixOf(id) }
		o.askedAgain[id] = o.askedAgain[id] || !slices.ContainsFunc(slices.Collect(maps.Keys(o.begins)), isEqual)
		delete(o.results, id)
		delete(o.unanswered, id)
		o.dropLoose(id)
		if o.showing.GetId() == id {
			o.showing = nil
		}
	}
	return costReply
}

// retry voids the failures in the tail or, with an id, only those that were a RETRY_AFTER.
func (o *order) retry(retry *entry) {
	step := retry.GetId()
	isFirst := o.isFailure
	if step != "" && len(o.reopened) == 0 {
		isFirst = func(e *entry) bool { return e.GetId() == step }
	}
	removed := tail(o.entries)
	for len(removed) > 0 && !isFirst(removed[0]) {
		removed = removed[1:]
	}
	kept := len(o.entries) - len(removed)
	for kept > 0 && o.entries[kept-1].GetKind() == kindWrite {
		kept--
	}
	o.entries = o.entries[:kept]
	for _, e := range removed {
		if e.GetKind() == kindBegin {
			delete(o.required, e.GetId())
		}
		if e.GetKind() == kindBegin && typeOf(e.GetId()) != Sleep {
			delete(o.begins, e.GetId())
			delete(o.results, e.GetId())
		}
	}
	for id := range o.withoutOutcome() {
		if o.looseIndex(id) >= 0 {
			continue
		}
		if o.isRepeatable(id, retry) {
			delete(o.results, id)
		}
		if typeOf(id) == Timeout && step == "" {
			o.restartTimer(id, retry.GetAtMs())
		}
	}
	o.voidReopened(retry)
	o.showing = nil
	if step != "" {
		o.repeats[step]++
		return
	}
	o.attempt, o.strikes = retry.GetAttempt(), 0
	clear(o.tries)
	o.inherited = maps.Clone(o.results)
	o.stale = o.unsettledChildren(removed)
}

func (o *order) isRepeatable(id string, retry *entry) bool {
	result := o.results[id]
	if retry.GetId() != "" {
		return result.GetError().GetCode() == CodeRetryAfter
	}
	return result.GetFailed() && result.GetError().GetCode() != CodeUnstorable
}

func (o *order) voidReopened(retry *entry) {
	var void []string
	first := len(o.entries)
	for i, e := range o.entries {
		if e.GetKind() == kindEnd && o.reopened[e.GetId()] && o.isRepeatable(e.GetId(), retry) {
			void, first = append(void, e.GetId()), min(first, i)
		}
	}
	clear(o.reopened)
	if len(void) > 0 {
		o.cut(first, retry.GetAtMs())
	}
	for _, id := range void {
		delete(o.results, id)
		o.dropLoose(id)
	}
}

func (o *order) withoutOutcome() map[string]*entry {
	open := maps.Clone(o.begins)
	for _, e := range o.entries {
		if isOutcome(e) {
			delete(open, e.GetId())
		}
	}
	return open
}

func (o *order) restartTimer(id string, atMS int64) {
	if typeOf(id).isTimer() && o.begins[id] != nil {
		o.begins[id] = proto.CloneOf(o.begins[id])
		o.begins[id].AtMs = atMS
	}
}

// unsettledChildren returns the children that the handler has not seen end, cancelled or given up.
func (o *order) unsettledChildren(voided []*entry) map[string]bool {
	children, wanted := map[string]bool{}, map[string]bool{}
	for id := range o.results {
		if typeOf(id) == Child {
			children[id] = true
		}
	}
	for _, e := range voided {
		if typeOf(e.GetId()) == Read {
			wanted[nameOf(e.GetId())] = true
		}
	}
	for _, e := range slices.Concat(o.entries, o.loose) {
		child, t := nameOf(e.GetId()), typeOf(e.GetId())
		ended := t == Read && e.GetKind() == kindEnd && o.results[e.GetId()].GetLast()
		givenUp := t == Read && e.GetKind() == kindAbandon && !wanted[child]
		if ended || givenUp || t == Cancel {
			delete(children, child)
		}
	}
	return children
}
