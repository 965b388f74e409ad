package admin

import (
	"context"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// writeViewed writes the tasks that other principals have created with the user as their viewer. Only an internal
// export has their payloads and metadata, which she may not read.
func (x *export) writeViewed(ctx context.Context) error {
	return x.o.Tasks.Writer.EachPage(ctx, store.TaskFilter{Viewer: x.name}, func(tasks []store.Task) error {
		for i := range tasks {
			switch t := &tasks[i]; {
			case strings.HasPrefix(t.Creator, x.caller): // writeCalls has written it
			case x.internal:
				err := taskwire.IgnoreNotFound(x.writeCall(ctx, t))
				if err != nil {
					return err
				}
			default:
				x.counts.Calls++
				x.begin("calls/" + t.ID + ".jsonl")
				x.line(record{
					"kind": "call", "id": t.ID, "workspace": t.Workspace, "type": t.Type,
					"status": statusName(taskwire.Status(t.State)), "reason": t.Reason, "at": t.CreatedAt.UTC(),
				})
				x.writeReport(t.ID, t.Workspace, t.LastReport)
			}
		}
		return x.failed
	})
}

// writePrivateReports writes the stored reports whose recipient is the user.
func (x *export) writePrivateReports(ctx context.Context) error {
	x.begin("reports.jsonl")
	for after := ""; ; {
		page, err := x.o.Store.PrivateReportsTo(ctx, x.caller, after, maxPage)
		for _, p := range page {
			x.writeReport(p.TaskID, p.Workspace, p.Report)
			after = p.TaskID
		}
		if len(page) < maxPage {
			return err
		}
	}
}

// writeReport writes a stored report, unless it is empty.
func (x *export) writeReport(task, workspace string, encoded []byte) {
	if p := taskevent.DecodeProgress(encoded, x.o.Now()); p != nil {
		x.line(record{
			"kind": "report", "task_id": task, "workspace": workspace, "state": p.GetState(), "completion": p.GetProgress(),
			"summary": p.GetMessage(), "step": p.GetStep(), "metadata": p.GetMetadata(), "at": time.UnixMilli(p.GetAtMs()).UTC(),
		})
	}
}
