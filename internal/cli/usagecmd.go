package cli

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

type usageCmd struct {
	By        string `default:"workspace" enum:"workspace,user,agent,model" help:"Group by workspace, user, agent or model. A child call counts for the user at its root."`
	Since     string `default:"30d" placeholder:"WHEN" help:"The first UTC day: a date such as 2026-01-31, or a duration before now."`
	Until     string `placeholder:"WHEN" help:"The last UTC day (default: today)."`
	Workspace string `placeholder:"W" help:"Only calls in this workspace."`
	Daily     bool   `help:"Print a row for each day."`
	Output    string `default:"table" enum:"table,json,csv" help:"Output format: table, json or csv."`
	adminFlags
}

func (*usageCmd) Help() string {
	return "A call counts on the UTC day of its creation, and its model tokens count even if their attempt has failed. The gateway " +
		"keeps the totals for 400 days, even after the calls are deleted. The usage of erased users appears under the name " +
		"(erased)."
}

// Run prints the totals of calls.
func (c *usageCmd) Run(p *program) error {
	since, sinceErr := dayFlag("--since", c.Since)
	until, untilErr := dayFlag("--until", c.Until)
	if err := cmp.Or(sinceErr, untilErr); err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		if c.Timeout == "" {
			o.timeout = store.ScanTimeout
		}
		request := &adminv1.ListUsageRequest{By: c.By, SinceMs: since, UntilMs: until, Workspace: c.Workspace}
		rows, err := gather(ctx, o, o.ListUsage, request, everything, (*adminv1.ListUsageResponse).GetUsage)
		if err != nil {
			return err
		}
		if len(rows) == 0 && c.Workspace != "" { // the totals outlive a deleted workspace
			warnOfMissingWorkspace(ctx, p, o, c.Workspace)
		}
		first := 0
		if !c.Daily {
			rows, first = sumDays(rows), 1
		}
		header := []string{"day", c.By, "calls", "stored_bytes", "input_tokens", "output_tokens"}[first:]
		cells := func(u *adminv1.Usage) []string {
			return []string{u.GetDay(), u.GetName(), fmt.Sprint(u.GetCalls()), fmt.Sprint(u.GetStoredBytes()), fmt.Sprint(u.GetInputTokens()), fmt.Sprint(u.GetOutputTokens())}[first:]
		}
		if c.Output != "csv" {
			return table(p, c.Output, rows, strings.Fields(strings.ToUpper(strings.Join(header, " "))), cells)
		}
		records := [][]string{header}
		for _, u := range rows {
			u.Name = spreadsheetText(u.GetName())
			records = append(records, cells(u))
		}
		return csv.NewWriter(p.stdout).WriteAll(records)
	})
}

// warnOfMissingWorkspace prints nothing if it cannot list the workspaces.
func warnOfMissingWorkspace(ctx context.Context, p *program, o *operator, name string) {
	all, err := gather(ctx, o, o.ListWorkspaces, &adminv1.ListWorkspacesRequest{}, everything, (*adminv1.ListWorkspacesResponse).GetWorkspaces)
	if err == nil && !slices.ContainsFunc(all, func(w *adminv1.Workspace) bool { return w.GetName() == name }) {
		fmt.Fprintf(p.stderr, "gateway: warning: the workspace %.64q does not exist\n", name)
	}
}

// sumDays returns one row for each name, in order.
func sumDays(rows []*adminv1.Usage) (sums []*adminv1.Usage) {
	slices.SortFunc(rows, func(a, b *adminv1.Usage) int { return cmp.Compare(a.GetName(), b.GetName()) })
	for i, u := range rows {
		if i == 0 || u.GetName() != rows[i-1].GetName() {
			sums = append(sums, &adminv1.Usage{Name: u.GetName()})
		}
		sum := sums[len(sums)-1]
		sum.Calls += u.GetCalls()
		sum.StoredBytes += u.GetStoredBytes()
		sum.InputTokens += u.GetInputTokens()
		sum.OutputTokens += u.GetOutputTokens()
	}
	return sums
}

// formulaStart also matches after a separator, because spreadsheets in some locales split at semicolons.
var formulaStart = regexp.MustCompile(`(^|[;,\t\r\n])([\s"]*[-=+@＝＋－＠])`)

// spreadsheetText puts an apostrophe before the text that a spreadsheet would evaluate.
func spreadsheetText(text string) string {
	return formulaStart.ReplaceAllString(printable(text), "$1'$2")
}
