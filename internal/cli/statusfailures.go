package cli

import (
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// warnOfFailures prints the counts of failing work, each with the command that shows its cause.
func warnOfFailures(p *program, t *adminv1.TotalsResponse) {
	f := t.GetFailures()
	if n := t.GetCalls().GetFailed(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: failed calls in the last 15 minutes: %d\n", n)
		fmt.Fprintf(p.stdout, "    fix: %s shows their errors\n", p.suggest(operatorFlags, "calls list --state failed"))
	}
	if n := f.GetFailedTasks(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: failed tasks in the last 15 minutes: %d\n", n)
		fmt.Fprintf(p.stdout, "    fix: %s shows their errors\n", p.suggest(operatorFlags, "tasks list --status failed"))
	}
	if n := f.GetSilentTasks(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: running tasks that have not reported for an hour: %d\n", n)
		for _, s := range f.GetSilent() {
			silence := time.Duration(t.GetCountedAtMs()-s.GetSinceMs()) * time.Millisecond
			fmt.Fprintf(p.stdout, "    %s on %s: for %s\n", printable(s.GetTaskId()), printable(s.GetWorker()), age(silence))
		}
		printOmitted(p, n, len(f.GetSilent()))
		fmt.Fprintf(p.stdout, "    fix: if a task hangs, restart its worker, or end it with %s. A task that runs for long should report its progress\n",
			p.suggest(operatorFlags, "tasks cancel TASK"))
	}
	if n := f.GetFailingLaunches(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: addresses whose launches fail: %d\n", n)
		for _, l := range f.GetLaunches() {
			fmt.Fprintf(p.stdout, "    %s: %s shows the cause\n", printable(l.GetAddress()), p.suggest(operatorFlags, "tasks show "+l.GetTaskId()))
		}
		printOmitted(p, n, len(f.GetLaunches()))
	}
	if unserved := t.GetUnserved(); len(unserved) > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: work waits for addresses that have neither a worker nor a launcher\n")
		for _, u := range unserved {
			fmt.Fprintf(p.stdout, "    %s: for %s\n", printable(u.GetAddress()), age(time.Duration(t.GetCountedAtMs()-u.GetOldestMs())*time.Millisecond))
		}
		printOmitted(p, t.GetUnservedCount(), len(unserved))
		fmt.Fprintf(p.stdout, "    fix: start their workers, or the launcher, host or orchestrator that runs them\n")
	}
	if n := f.GetRetriedMessages(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: messages that are being retried: %d\n", n)
		for _, r := range f.GetRetried() {
			fmt.Fprintf(p.stdout, "    %s: %d\n", printable(r.GetAddress()), r.GetMessages())
		}
		printOmitted(p, f.GetRetriedAddresses(), len(f.GetRetried()))
		fmt.Fprintf(p.stdout, "    fix: %s shows their errors\n", p.suggest(operatorFlags, "backlog explain ADDRESS"))
	}
}

// printOmitted ends a list that shows only some of all items.
func printOmitted(p *program, all int64, shown int) {
	if omitted := all - int64(shown); omitted > 0 {
		fmt.Fprintf(p.stdout, "    and %d more\n", omitted)
	}
}
