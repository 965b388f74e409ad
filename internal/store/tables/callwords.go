package tables

import (
	"cmp"
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// maxRareMatches is the number of matches up to which a search sorts them all. With more, it reads the calls in
// their order until it has a page.
const maxRareMatches = 5000

const orReplaceWords = ` on conflict (task_id) do update set ended_at = excluded.ended_at, terms = excluded.terms, workspace = excluded.workspace`

// indexCalls locks each call, so that a concurrent deletion sees its entry.
var indexCalls = &Bulk{
	Row: `insert into call_words (task_id, ended_at, terms, workspace) select id, ended_at, $3, $4 from tasks where id = $1 and ended_at = $2` + orReplaceWords,
	Rows: `insert into call_words (task_id, ended_at, terms, workspace) select u.id, u.ended_at, u.terms, u.workspace
		from unnest($1::text[], $2::bigint[], $3::text[], $4::text[]) as u (id, ended_at, terms, workspace)
		where u.ended_at = (select t.ended_at from tasks t where t.id = u.id for key share skip locked) order by u.id` + orReplaceWords,
}

// TaskIDsBefore implements [store.SearchIndex].
func (t *Tables) TaskIDsBefore(ctx context.Context, id string, limit int) ([]string, error) {
	return t.texts(ctx, "list the ids of tasks", `select id from tasks where id < $1 order by id desc limit $2`, cmp.Or(id, "~"), limit)
}

// UnindexedCalls implements [store.SearchIndex].
func (t *Tables) UnindexedCalls(ctx context.Context, ids []string) ([]store.Task, error) {
	listed := `select value from json_each('["' || replace($1, ' ', '","') || '"]')`
	if t.o.Lateral {
		listed = `select unnest(string_to_array($1, ' '))`
	}
	outdated := unplanned("owner <> ''", "link = ''",
		"ended_at <> coalesce((select w.ended_at from call_words w where w.task_id = tasks.id and w.workspace = tasks.workspace), -1)")
	return t.listTasks(ctx, selectTasks+"where "+t.inResult("id", listed)+" and "+outdated+" order by id desc", []any{strings.Join(ids, " ")})
}

// IndexCalls implements [store.SearchIndex].
func (t *Tables) IndexCalls(ctx context.Context, entries []store.CallWords) (int64, error) {
	n := len(entries)
	ids, ends, terms, workspaces := make([]string, n), make([]int64, n), make([]string, n), make([]string, n)
	for i, e := range entries {
		ids[i], ends[i], terms[i], workspaces[i] = e.Call.ID, millis(e.Call.EndedAt), strings.Join(e.Terms, " "), e.Call.Workspace
	}
	return t.bulk(ctx, "index calls", indexCalls, n, ids, ends, terms, workspaces)
}

// termMatches returns the source of a query for the entries that have all terms. It reads the full-text index.
func (t *Tables) termMatches(q *taskQuery, terms []string) string {
	all := q.arg(strings.Join(terms, " "))
	if t.o.Lateral {
		return `call_words where string_to_array(terms, ' ') @> (select string_to_array(` + all + `, ' '))`
	}
	// SQLite omits a left join whose columns the query does not use.
	return `call_words_by_term(` + all + `) as found left join call_words on number = found.rowid`
}

// withTerms returns the condition that a task is among the matches of some terms.
func (t *Tables) withTerms(q *taskQuery, terms []string) string {
	return t.inResult("id", "select task_id from "+t.termMatches(q, terms))
}

// hasTerms returns the condition that a task has all terms. It reads only the task's own entry.
func (q *taskQuery) hasTerms(terms []string) string {
	conditions := make([]string, len(terms))
	for i, term := range terms {
		conditions[i] = "w.terms like " + q.arg("%"+term+"%")
	}
	return "(select " + strings.Join(conditions, " and ") + " from call_words w where w.task_id = tasks.id)"
}

// areRare reports whether few enough calls have some terms to sort them all.
func (t *Tables) areRare(ctx context.Context, terms []string) (bool, error) {
	q := &taskQuery{}
	query := "select count(*) from (select 1 from " + t.termMatches(q, terms) + " limit " + q.unplannedLimit(maxRareMatches) + ") as counted"
	n, err := t.countTasks(ctx, query, q.args)
	return n < maxRareMatches, err
}

// termPath returns the path to the calls with rare terms.
func (t *Tables) termPath(terms []string) accessPath {
	return accessPath{ranges: func(q *taskQuery) []string { return []string{t.withTerms(q, terms)} }}
}

// searchConversations returns [listConversations] for the conversations that have a call with all terms.
func (t *Tables) searchConversations(ctx context.Context, q *taskQuery, terms []string) (string, error) {
	const own = "workspace = $1 and conversation_owner = $2 and owner <> '' and context_id <> '' and gate <> 'replaced'"
	rare, err := t.areRare(ctx, terms)
	if !rare {
		match := "select 1 from tasks where " + own + " and context_id = conversations.context_id and " + q.hasTerms(terms) + " limit 1"
		return ownConversations + "(" + match + ") is not null and " + nextConversations, err
	}
	matches := "select context_id from tasks where " + t.withTerms(q, terms) + " and " + unplanned(own)
	// The sum hides the order, whose index would lead through all conversations of the owner.
	return ownConversations + t.inResult("context_id", matches) + " and " + strings.ReplaceAll(nextConversations, "used_at", "used_at + 0"), err
}
