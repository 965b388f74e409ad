package check

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// Result is the verdict on a history.
type Result struct {
	// Rows are counts by class of address: "exclusive" or the class of its
	// receiver, "workers", "shared", "other".
	Rows       map[string]*Row
	Violations []Violation // in the order of their events
	Faults     map[string]int
	Gaps       int // gap notices that receivers got
	Jobs       JobCounts
	Tasks      TaskCounts
	// LongestPause is the longest time without a receipt while a send was in flight.
	LongestPause time.Duration

	waitingSince time.Duration
	waiting      bool
}

// Row holds the counts of one class of addresses. Sent, Stored, Refused and Unknown count messages,
// the last three by their final outcome. The other fields count events.
type Row struct {
	Sent, Stored, Refused, Unknown int
	Delivered                      int // frames, including redeliveries
	UnknownDelivered               int // of Unknown: delivered nevertheless
	DuplicateReceipts              int
	Repeats                        int // deliveries after the first
	UnflaggedRepeats               int // of those: without the redelivered flag
	RepeatsOfRepeatedSends         int // of those: sent more than once

	Lost, DeadLettered, Duplicated, Reordered, Foreign, Unflagged, Stale, Positions int

	LongestWait time.Duration // from receipt to first delivery
}

// JobCounts are counts over all pools. Each job with a receipt counts in Stored
// and in one of the five fields after it.
type JobCounts struct {
	Stored       int
	Done         int
	Poison       int // poison jobs that were dead-lettered
	NoConsumers  int // the receipt reported a pool without workers, and none was connected
	Lost         int
	DeadLettered int // dead-lettered jobs that were not poison

	Long, Failures, Crashes int // long handler runs, failed handler runs, crashed workers
}

// String is the counts as two lines, "" if there were no jobs.
func (c JobCounts) String() string {
	if c.Stored == 0 {
		return ""
	}
	return fmt.Sprintf("jobs: %d stored, %d done, %d poison jobs dead-lettered, %d reported no_consumers; %d long runs, %d handler failures, %d worker crashes\n"+
		"jobs lost %d, good jobs dead-lettered %d\n",
		c.Stored, c.Done, c.Poison, c.NoConsumers, c.Long, c.Failures, c.Crashes, c.Lost, c.DeadLettered)
}

// answer measures the pauses between receipts.
func (r *Result) answer(e Event) {
	if r.waiting {
		r.LongestPause = max(r.LongestPause, e.At-r.waitingSince)
	}
	if e.Kind == Stored || !r.waiting {
		r.waitingSince = e.At
	}
	r.waiting = true
}

// Table is the result as text, one row per class.
func (r *Result) Table() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', tabwriter.AlignRight)
	head := "guarantee\tsent\tstored\trefused\tunknown\tdelivered\trepeats\tunflagged\tlost\tdead-lettered\tduplicated\treordered\tforeign\tstale\tlongest wait\t\n"
	fmt.Fprint(w, head) //nolint:errcheck // a strings.Builder takes all
	for _, class := range slices.Sorted(maps.Keys(r.Rows)) {
		c := r.Rows[class]
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%.1fs\t\n", //nolint:errcheck // as above
			class, c.Sent, c.Stored, c.Refused, c.Unknown, c.Delivered, c.Repeats, c.UnflaggedRepeats,
			c.Lost, c.DeadLettered, c.Duplicated+c.Unflagged, c.Reordered+c.Positions, c.Foreign, c.Stale, c.LongestWait.Seconds())
	}
	w.Flush() //nolint:errcheck // as above
	var retried, late int
	for _, c := range r.Rows {
		retried, late = retried+c.RepeatsOfRepeatedSends, late+c.UnknownDelivered
	}
	fmt.Fprintf(&b, "unknown that came: %d; repeats of sends that were made more than once: %d; gaps told: %d\n", late, retried, r.Gaps)
	fmt.Fprintf(&b, "longest time without a receipt: %.1fs\n", r.LongestPause.Seconds())
	b.WriteString(r.Jobs.String())
	b.WriteString(r.Tasks.String())
	var faults []string
	for _, kind := range slices.Sorted(maps.Keys(r.Faults)) {
		faults = append(faults, fmt.Sprintf("%s %d", kind, r.Faults[kind]))
	}
	fmt.Fprintf(&b, "faults: %s\n", strings.Join(faults, ", "))
	return b.String()
}

// Around returns the context of a violation: all events of its message, and its receiver's
// sessions, the faults and the gateways within half a minute.
func Around(h History, v Violation) []Event {
	const near = 30 * time.Second
	at := time.Duration(0)
	if v.Event < len(h.Events) {
		at = h.Events[v.Event].At
	}
	var list []Event
	for i, e := range h.Events {
		close := e.At >= at-near && e.At <= at+near
		switch {
		case i == v.Event, v.Message.Seq != 0 && e.Message() == v.Message, v.Task != "" && e.Task == v.Task:
		case !close:
			continue
		case e.Kind == Fault || e.Kind == Healed || e.Kind == Up || e.Kind == Down:
		case (e.Kind == Joined || e.Kind == Left || e.Kind == Gap) && (e.Who == v.Who || e.Who == v.Message.Sender):
		case e.Sender == v.Message.Sender && e.To == v.Message.To && e.Seq >= v.Message.Seq-1 && e.Seq <= v.Message.Seq+1:
		default:
			continue
		}
		list = append(list, e)
	}
	return list
}
