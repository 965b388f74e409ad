package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type tasksShowCmd struct {
	Task string `arg:"" help:"The id of the task."`
	outputFlag
	adminFlags
}

// Run prints a task with its last report, its metadata, its attempts, its request, its valid output and its result.
func (c *tasksShowCmd) Run(p *program) error {
	return c.withID(p, "task", &c.Task, func(ctx context.Context, o *operator) error {
		var h taskHistory
		for request := (&adminv1.GetTaskRequest{TaskId: c.Task, IncludeEvents: true, IncludeRequest: true}); ; {
			r, err := once(ctx, o, o.GetTask, request)
			if err != nil {
				return err
			}
			if request.GetIncludeRequest() {
				h.request, request.IncludeRequest = r.GetRequest(), false
			}
			for _, e := range r.GetEvents() {
				h.add(e)
				request.AfterSeq = e.GetSeq()
			}
			if !r.GetMoreEvents() {
				return h.print(p, c.Output, r)
			}
		}
	})
}

// taskAttempt summarises the status events of one attempt.
type taskAttempt struct {
	Attempt   int32  `json:"attempt"`
	Status    string `json:"status"`
	StartedMS int64  `json:"started_at_ms"`
	ChangedMS int64  `json:"changed_at_ms"`
	Reason    string `json:"reason"`
}

// taskHistory folds the events of a task.
type taskHistory struct {
	request   *adminv1.StoredEvent // of a call, or the payload of a task
	attempts  []taskAttempt
	parts     []*adminv1.StoredEvent // inputs and valid output, with adjacent text joined
	approvers []string               // of the question in the last status
}

func (h *taskHistory) add(e *adminv1.StoredEvent) {
	n := len(h.parts) // the place of a part; repeated output precedes the later inputs
	for e.GetOriginSeq() != 0 && n > 0 && h.parts[n-1].GetKind() == "input" && h.parts[n-1].GetSeq() > e.GetOriginSeq() {
		n--
	}
	switch {
	case e.GetKind() == "status":
		h.status(e)
	case e.GetKind() == "result": // the response has its content
	case e.GetKind() == "reset":
		h.parts = slices.DeleteFunc(h.parts, func(part *adminv1.StoredEvent) bool { return part.GetKind() != "input" })
	case e.GetKind() == "text" && n > 0 && h.parts[n-1].GetKind() == "text" && h.parts[n-1].GetName() == e.GetName():
		h.parts[n-1].Data = append(h.parts[n-1].Data, e.GetData()...)
	default:
		h.parts = slices.Insert(h.parts, n, e)
	}
}

func (h *taskHistory) status(e *adminv1.StoredEvent) {
	reason := string(e.GetData())
	h.approvers = e.GetApprovers()
	if n := len(h.attempts); n == 0 || h.attempts[n-1].Attempt != e.GetAttempt() {
		// The gateway queues a failed attempt again without a status of its own.
		if n > 0 && !slices.Contains([]string{"completed", "failed", "cancelled", "rejected"}, h.attempts[n-1].Status) {
			last := &h.attempts[n-1]
			last.Status, last.Reason, last.ChangedMS, reason = "failed", reason, e.GetAtMs(), ""
		}
		h.attempts = append(h.attempts, taskAttempt{Attempt: e.GetAttempt()})
	}
	a := &h.attempts[len(h.attempts)-1]
	a.Status, a.Reason, a.ChangedMS = e.GetName(), reason, e.GetAtMs()
	if a.Status == "running" && a.StartedMS == 0 {
		a.StartedMS = e.GetAtMs()
	}
}

func (h *taskHistory) print(p *program, output string, r *adminv1.GetTaskResponse) error {
	task, unkept, event := r.GetTask(), r.GetUnkeptReport(), r.GetTrigger()
	printWarnings(p, r.GetWarning())
	if output == "json" {
		o, text, parts := object(task), "", []map[string]any{}
		for _, e := range h.parts {
			if e.GetKind() == "text" && e.GetName() == "" {
				text += string(e.GetData())
			} else {
				parts = append(parts, object(e))
			}
		}
		o["attempts"], o["output"], o["parts"] = h.attempts, text, parts
		if h.request != nil {
			o["request"] = object(h.request)
		}
		if result := r.GetResult(); len(result) > 0 {
			o["result"] = json.RawMessage(result)
		}
		if cause := r.GetResultError(); cause != "" {
			o["result_error"] = cause
		}
		if unkept != nil {
			o["unkept_report"] = object(unkept)
		}
		if event != nil {
			o["trigger"] = object(event)
		}
		return json.NewEncoder(p.stdout).Encode([]map[string]any{o})
	}
	if err := printTasks(p, output, []*adminv1.Task{task}); err != nil {
		return err
	}
	if len(h.approvers) > 0 {
		fmt.Fprintf(p.stdout, "\nApprovers: %s\n", printable(strings.Join(h.approvers, ", ")))
	}
	if viewer := task.GetViewer(); viewer != "" {
		fmt.Fprintf(p.stdout, "\nViewer: %s\n", printable(viewer))
	}
	if watchers := task.GetWatchers(); len(watchers) > 0 {
		fmt.Fprintf(p.stdout, "Watchers: %s\n", printable(strings.Join(watchers, ", ")))
	}
	if task.GetNotify() {
		fmt.Fprintf(p.stdout, "\nNotifies: %s\n", printable(task.GetCreatorActorId()))
	}
	if event != nil {
		fmt.Fprintln(p.stdout)
		row := []string{event.GetName(), event.GetEventId(), clock(event.GetAtMs()), event.GetSource(), event.GetSubject()}
		if err := printRows(p, []string{"TRIGGER", "EVENT", "SENT", "SOURCE", "SUBJECT"}, [][]string{row}); err != nil {
			return err
		}
	}
	if err := printReport(p, task, unkept); err != nil {
		return err
	}
	if err := printMetadata(p, task.GetMetadata()); err != nil {
		return err
	}
	fmt.Fprintln(p.stdout)
	var rows [][]string
	for _, a := range h.attempts {
		rows = append(rows, []string{strconv.Itoa(int(a.Attempt)), a.Status, clock(a.StartedMS), clock(a.ChangedMS), a.Reason})
	}
	err := printRows(p, []string{"ATTEMPT", "STATUS", "STARTED", "CHANGED", "REASON"}, rows)
	if len(h.request.GetData()) > 0 {
		printTaskPart(p, "REQUEST", h.request)
	}
	for _, e := range h.parts {
		title := "OUTPUT"
		if e.GetKind() == "input" {
			title = "INPUT"
		}
		printTaskPart(p, title, e)
	}
	if result := r.GetResult(); len(result) > 0 {
		printTaskPart(p, "RESULT", &adminv1.StoredEvent{Data: result})
	}
	if cause := r.GetResultError(); cause != "" {
		printTaskPart(p, "NO RESULT", &adminv1.StoredEvent{Data: []byte(cause)})
	}
	return err
}

func printTaskPart(p *program, title string, e *adminv1.StoredEvent) {
	content := fmt.Sprintf("(%d bytes)", len(e.GetData()))
	if utf8.Valid(e.GetData()) {
		content = strings.TrimSuffix(withoutControls(string(e.GetData())), "\n")
	}
	title = strings.Join(strings.Fields(title+" "+e.GetName()+" "+e.GetMediaType()), " ")
	fmt.Fprintf(p.stdout, "\n%s\n%s\n", printable(title), content)
}

// printReport prints a task's last report, the age of a later one that was not kept, and the report timeout.
func printReport(p *program, task *adminv1.Task, unkept *adminv1.TaskProgress) error {
	var rows [][]string
	if u := task.GetLastReport(); u != nil {
		rows = append(rows, []string{
			reportAge(u), strconv.Itoa(int(u.GetAttempt())), fmt.Sprintf("%.0f%%", 100*u.GetCompletion()), u.GetState(), u.GetStep(), u.GetSummary(),
		})
	}
	if unkept != nil {
		rows = append(rows, []string{reportAge(unkept), "", "", "", "", "(private, or not stored)"})
	}
	if len(rows) > 0 {
		fmt.Fprintln(p.stdout)
		if err := printRows(p, []string{"LAST REPORT", "ATTEMPT", "DONE", "STATE", "STEP", "SUMMARY"}, rows); err != nil {
			return err
		}
	}
	if ms := task.GetReportTimeoutMs(); ms > 0 {
		fmt.Fprintf(p.stdout, "\nReport timeout: %v\n", time.Duration(ms)*time.Millisecond)
	}
	return nil
}

// printMetadata prints a blank line and the entries in the order of their keys, or nothing if there are none.
func printMetadata(p *program, metadata map[string]string) error {
	if len(metadata) == 0 {
		return nil
	}
	var rows [][]string
	for _, key := range slices.Sorted(maps.Keys(metadata)) {
		rows = append(rows, []string{key, metadata[key]})
	}
	fmt.Fprintln(p.stdout)
	return printRows(p, []string{"METADATA", "VALUE"}, rows)
}
