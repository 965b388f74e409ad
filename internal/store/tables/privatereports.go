package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertPrivateReport  = `insert into private_reports (task_id, workspace, recipient, report) `
	replacePrivateReport = ` on conflict (task_id) do update set recipient = excluded.recipient, report = excluded.report`
	selectPrivateReports = `select task_id, workspace, recipient, report from private_reports `
	privateReportsTo     = selectPrivateReports + `where recipient = $1 and task_id > $2 order by task_id limit $3`
	deletePrivateReports = `delete from private_reports where recipient = $1 and task_id in (
		select task_id from private_reports where recipient = $1 limit $2)`
)

// putPrivateReports follows beatTasks, which has locked the tasks whose heartbeats it accepted.
var putPrivateReports = &Bulk{
	Row: insertPrivateReport + `select id, workspace, $3, $4 from tasks where id = $1 and heartbeat_at = $2` + replacePrivateReport,
	Rows: insertPrivateReport + `select t.id, t.workspace, u.recipient, u.report
		from unnest($1::text[], $2::bigint[], $3::text[], $4::bytea[]) as u (id, at, recipient, report), tasks t
		where t.id = u.id and t.heartbeat_at = u.at` + replacePrivateReport,
}

var privateReportsOf = &Bulk{Row: selectPrivateReports + `where task_id = $1`, Rows: selectPrivateReports + `where task_id = any($1::text[])`}

// savePrivateReports returns the statement that stores the private reports of some heartbeats.
func savePrivateReports(beats []store.TaskBeat) Step {
	var ids, recipients []string
	var times []int64
	var reports [][]byte
	for _, b := range beats {
		if len(b.Private) > 0 {
			ids, times = append(ids, b.ID), append(times, millis(b.At))
			recipients, reports = append(recipients, b.Recipient), append(reports, b.Private)
		}
	}
	return Step{putPrivateReports, len(ids), nil, []any{ids, times, recipients, reports}}
}

func privateReportColumns(p *store.PrivateReport) []any {
	return []any{&p.TaskID, &p.Workspace, &p.Recipient, &p.Report}
}

// PrivateReports implements [store.PrivateReports].
func (t *Tables) PrivateReports(ctx context.Context, ids []string) (reports map[string]store.PrivateReport, err error) {
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return nil, err
	}
	err = t.db.Read(ctx, "read private reports", func(r Reader) error {
		reports = map[string]store.PrivateReport{}
		_, err := r.Bulk(privateReportsOf, len(ids), func(scan Scan) error {
			var p store.PrivateReport
			err := scan(privateReportColumns(&p)...)
			reports[p.TaskID] = p
			return err
		}, ids)
		return err
	})
	return reports, err
}

// PrivateReportsTo implements [store.PrivateReports].
func (t *Tables) PrivateReportsTo(ctx context.Context, recipient, after string, limit int) ([]store.PrivateReport, error) {
	if err := checkTexts(recipient, after); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "list private reports", privateReportsTo, []any{recipient, after, max(limit, 1)}, privateReportColumns)
}

// DeletePrivateReports implements [store.PrivateReports].
func (t *Tables) DeletePrivateReports(ctx context.Context, recipient string) error {
	if err := checkTexts(recipient); err != nil {
		return err
	}
	_, err := t.deleteInBatches(ctx, "delete private reports", deletePrivateReports, recipient, expireBatch)
	return err
}
