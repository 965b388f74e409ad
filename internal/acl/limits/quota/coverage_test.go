package quota

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The bounds on data that the quota does not count.
const (
	byOperator   = "only an operator writes it"
	byDeployment = "a fixed number of rows per partition or deployment"
	byAddresses  = "a small row per address: limits.addresses_per_workspace and streams.retention.max_age"
	byMessages   = "a small part of each message in the log, which counts"
	byLetters    = "a dead letter counts, and is always stored because it replaces a message that has counted"
	byTokens     = "a small row per user or workspace that a credential names"
	byAudit      = "truncated records at a limited rate: audit.retention"
	byTasks      = "a fixed size per task, which counts"
	byReports    = "at most one small row per report of tokens, which counts"
	byWaits      = "at most 64 ids per task, which its counted wait repeats"
	byGrants     = "one short reason per grant, which counts"
	byCounts     = "a count per workspace, partition and 1/64 of the retention"
	byDefaults   = "at most store.MaxCallDefaults small rows per workspace"
	byFileRefs   = "a small row per reference to a file, which counts in its call"
	bySchedules  = "at most limits.schedules_per_workspace rows of about 24 KiB per workspace"
	noGrowth     = "it adds no bytes that a client chooses"
)

// exemptTables has the bound of each table that the view workspace_usage does not cover.
var exemptTables = map[string]string{
	"api_keys": byOperator, "call_successors": byOperator, "revocations": byOperator, "rules": byOperator, "agent_controls": byOperator, "implementations": byOperator,
	"gateway_schema_version": byDeployment, "gateway_schema_additions": byDeployment, "settings": byDeployment, "callback_key": byDeployment, "counters": byDeployment, "index_marks": byDeployment,
	"positions": byAddresses, "notes": byAddresses, "marks": byAddresses, "pools": byAddresses,
	"segments": byMessages, "retries": byMessages, "message_ids": byMessages, "listings": byMessages, "message_copies": byMessages,
	"copy_marks": byDeployment, "forwarders": byOperator, "message_losses": "one row for each workspace and kind",
	"members": byTokens, "workspaces": byTokens,
	"audit": byAudit, "task_waits": byWaits, "file_links": byFileRefs, "task_event_trash": byTasks,
	"conversations": byTasks, "call_state_bases": byTasks, "call_defaults": byDefaults,
	"call_tokens": byTasks, "daily_usage": "a small row per day, root caller and implementation, for 400 days",
	"task_viewers": byTasks, "task_ends": "a row per unconfirmed end, whose reason counts in the task's events",
	"model_tokens": byReports, "budget_charges": byReports, "budget_roots": byTasks,
	"daily_models":       "a small row per day and model that a workspace's agents report, for 400 days",
	"budget_days":        "a small row per day, root caller and address with a budget, for 400 days",
	"webhook_deliveries": "at most 100,000 small rows for each endpoint that an operator names",
	"schedules":          bySchedules,
	"witnesses":          "a small row per commit, which the indexer removes within seconds",
	"stored":             byCounts, "stored_upto": byDeployment,
	"task_counts": "the counts of tasks", "kv_accounts": "the counts of keys", "workspace_bytes": "the counts of other kinds",
	"dead_letter_counts": "the counts of dead letters", "dead_letter_mark": byDeployment,
}

// countedTables are those whose counts the usage tests of the store check.
var countedTables = []string{"tasks", "task_events", "call_steps", "call_failures", "call_journal", "call_inputs", "call_state", "call_histories", "kv", "cards", "grants", "files", "call_words", "private_reports", "task_keys", "dead_letters"}

// unguardedWrites has the bound of each write of the store that [guarded] does not override.
var unguardedWrites = map[string]string{
	"AppendTaskEvents": "package taskevent calls Meter.ReserveEvents for each batch",

	"AddCopies": byMessages, "AddListing": byMessages, "SetSizes": byMessages, "EraseCopies": byMessages, "ReleaseCopies": byMessages, "RetireCopies": byMessages,
	"AnnounceForwarders": byOperator, "DefineForwarder": byOperator, "RenameForwarder": byOperator, "ReplaceCopyMark": byDeployment,
	"AddDeadLetters": byLetters, "ImportDeadLetters": byLetters, "EraseDeadLetters": noGrowth,
	"AddLosses": "one row for each workspace and kind",

	"AddRule": byOperator, "SetSuccessor": byOperator, "CreateAPIKey": byOperator, "PutImplementation": byOperator, "Revoke": byOperator,
	"RevokeAPIKey": byOperator, "OverrideMembership": byOperator, "ReplayPosition": byOperator, "KeepUnread": byOperator, "ChangeAgentControl": byOperator,
	"ReplacePlacement": byDeployment, "SettlePlacement": byDeployment, "RememberRetention": byDeployment, "ReplaceTriggerRecord": byOperator,
	"BeginSession": byAddresses, "ResumeSession": byAddresses, "TouchSessions": byAddresses, "Commit": byAddresses,
	"CommitPast": byAddresses, "RewindPositions": byAddresses, "ChangePool": byAddresses, "SwapPool": byAddresses,
	"AdvanceIndex": byMessages, "ResetIndex": byMessages, "PruneBacklog": byMessages, "ChangeRetries": byMessages,
	"CreateWorkspace": byTokens, "LearnMembership": byTokens,
	"RecordAudit":    byAudit,
	"SetCallDefault": byDefaults, "RenameConversation": byTasks, "ReadState": byTasks, "SnapshotOfRetry": byTasks, "ChangeThread": noGrowth, "TouchConversation": noGrowth,
	"PinHistory":    "at most store.MaxPinned ids once per call, which count",
	"SettleCharges": byReports,
	"SaveSchedule":  bySchedules,
	"WaitTask":      byWaits,
	"LinkFile":      byFileRefs, "AdvanceFile": noGrowth, "TombstoneFile": noGrowth,
	"SaveStored": byCounts, "ResetStored": byCounts,
	"BeatTasks":    "two reports of at most 8 KiB per task, which count; the router checks the quota for each report",
	"SwapKV":       "it changes only a key whose charge stays the same",
	"MarkNotified": noGrowth, "MarkInputsRead": noGrowth, "UseAPIKeys": noGrowth, "RenewGrant": noGrowth,
	"DelegateGrants": noGrowth, "PackOutput": noGrowth, "ClaimWebhooks": noGrowth, "SettleWebhooks": noGrowth,
	"RevokeGrants": byGrants, "RevokeGrantsOf": byGrants, "ClaimTaskEnds": noGrowth,
}

// removal matches the writes that only remove data.
var removal = regexp.MustCompile(`^(Expire|Purge|Remove|Delete|Forget|Trim)`)

func TestEveryTableIsCountedOrBounded(t *testing.T) {
	t.Parallel()
	rows, err := newFile(t).Read().QueryContext(t.Context(), `select name from pragma_table_list where type = 'table' and name not like 'sqlite%'`)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	declared := append(slices.Collect(maps.Keys(exemptTables)), countedTables...)
	var tables []string
	for rows.Next() {
		var table string
		if err := rows.Scan(&table); err != nil {
			t.Fatal(err)
		}
		tables = append(tables, table)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	wantDeclared(t, tables, declared, "count it in the view workspace_usage, or give its bound in exemptTables")
}

func TestEveryWriteIsGuardedOrBounded(t *testing.T) {
	t.Parallel()
	calls := methods(t, "../../../store/tables/*.go", "Tables")
	source, err := os.ReadFile("../../../store/tables/db.go")
	if err != nil {
		t.Fatal(err)
	}
	// A field with a batch stands for the method that writes its groups.
	for _, match := range regexp.MustCompile(`t\.(\w+)(?: = batch\.NewCalls\(\w+, |\.Flush, \S+ = )t\.(\w+)`).FindAllStringSubmatch(string(source), -1) {
		calls[match[1]] = match[2:]
	}
	var writes func(method string, seen map[string]bool) bool
	writes = func(method string, seen map[string]bool) bool {
		if seen[method] {
			return false
		}
		seen[method] = true
		return slices.ContainsFunc(calls[method], func(name string) bool { return name == "Write" || name == "Transact" || writes(name, seen) })
	}
	var found []string
	for method := range calls {
		if ast.IsExported(method) && !removal.MatchString(method) && writes(method, map[string]bool{}) {
			found = append(found, method)
		}
	}
	declared := slices.Collect(maps.Keys(unguardedWrites))
	for method := range methods(t, "*.go", "guarded") {
		if ast.IsExported(method) && method != "UnindexedCalls" { // the only read that the guard overrides
			declared = append(declared, method)
		}
	}
	wantDeclared(t, found, declared, "override it in guard.go, or give its bound in unguardedWrites")
}

func wantDeclared(t *testing.T, found, declared []string, remedy string) {
	t.Helper()
	slices.Sort(found)
	for _, name := range found {
		if !slices.Contains(declared, name) {
			t.Errorf("%s escapes the storage quota: %s", name, remedy)
		}
	}
	for _, name := range declared {
		if !slices.Contains(found, name) {
			t.Errorf("%s is declared, but does not exist", name)
		}
	}
}

// methods returns the methods of a type, each with the names of the fields and methods that it selects.
func methods(t *testing.T, pattern, receiver string) map[string][]string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]string{}
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok || f.Recv == nil || strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") != receiver {
				continue
			}
			all[f.Name.Name] = nil
			for n := range ast.Preorder(f.Body) {
				if s, ok := n.(*ast.SelectorExpr); ok && len(f.Recv.List[0].Names) > 0 && strings.HasPrefix(types.ExprString(s), f.Recv.List[0].Names[0].Name+".") {
					all[f.Name.Name] = append(all[f.Name.Name], s.Sel.Name)
				}
			}
		}
	}
	return all
}
