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

const (
	insertWords    = `insert into call_words (task_id, ended_at, terms, workspace, call_rev, chat_title, terms_length, scripts_length) `
	orReplaceWords = ` on conflict (task_id) do update set ended_at = excluded.ended_at, terms = excluded.terms, workspace = excluded.workspace,
		call_rev = excluded.call_rev, chat_title = excluded.chat_title, terms_length = excluded.terms_length, scripts_length = excluded.scripts_length`

	// ofTasksChat reads a task's conversation. The order selects the primary key, as in thisConversation.
	ofTasksChat = ` from conversations c where c.workspace = tasks.workspace and c.owner = tasks.conversation_owner
		and c.context_id between tasks.context_id and tasks.context_id order by c.context_id limit 1`
	hasCurrentWords = `select 1 from call_words w where w.task_id = tasks.id and w.ended_at = tasks.ended_at and w.scripts_length = octet_length(w.terms)
		and (tasks.state <> 'waiting_input' or w.call_rev = tasks.rev)
		and coalesce((select c.renamed = 0 or c.title = w.chat_title` + ofTasksChat + `), true)`
)

// indexCalls locks each call, so that a concurrent deletion sees its entry.
var indexCalls = &Bulk{
	Row: insertWords + `select id, ended_at, $3, $4, $5, $6, octet_length($3), octet_length($3) from tasks where id = $1 and ended_at = $2` + orReplaceWords,
	Rows: insertWords + `select u.id, u.ended_at, u.terms, u.workspace, u.rev, u.title, octet_length(u.terms), octet_length(u.terms)
		from unnest($1::text[], $2::bigint[], $3::text[], $4::text[], $5::bigint[], $6::bytea[]) as u (id, ended_at, terms, workspace, rev, title)
		where u.ended_at = (select t.ended_at from tasks t where t.id = u.id for key share skip locked) order by u.id` + orReplaceWords,
}

// TaskIDsBefore implements [store.SearchIndex].
func (t *Tables) TaskIDsBefore(ctx context.Context, id string, limit int) ([]string, error) {
	return t.texts(ctx, "list the ids of tasks", `select id from tasks where id < $1 order by id desc limit $2`, cmp.Or(id, "~"), limit)
}

// isListed returns the condition that a task's id is in the first argument, whose ids are separated by spaces.
func (t *Tables) isListed() string {
	if t.o.Lateral {
		return t.inResult("id", `select unnest(string_to_array($1, ' '))`)
	}
	return t.inResult("id", `select value from json_each('["' || replace($1, ' ', '","') || '"]')`)
}

// UnindexedCalls implements [store.SearchIndex].
func (t *Tables) UnindexedCalls(ctx context.Context, ids []string) ([]store.Task, error) {
	outdated := unplanned("owner <> ''", "link = ''", "("+hasCurrentWords+") is null")
	return t.listTasks(ctx, selectTasks+"where "+t.isListed()+" and "+outdated+" order by id desc", []any{strings.Join(ids, " ")})
}

// ChatTitles implements [store.SearchIndex].
func (t *Tables) ChatTitles(ctx context.Context, calls []store.Task) (map[string]store.ChatTitle, error) {
	var ids []string
	for i := range calls {
		if calls[i].InConversation() {
			ids = append(ids, calls[i].ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	query := "select id, (select c.title" + ofTasksChat + "), (select case when c.renamed <> 0 then c.title end" + ofTasksChat + ") from tasks where " + t.isListed()
	titles := map[string]store.ChatTitle{}
	return titles, t.db.Read(ctx, "read the titles of conversations", func(r Reader) error {
		return r.Query(query, []any{strings.Join(ids, " ")}, func(scan Scan) error {
			var id string
			var shown, chosen []byte
			err := scan(&id, &shown, &chosen)
			titles[id] = store.ChatTitle{Shown: string(shown), Chosen: string(chosen)}
			return err
		})
	})
}

// IndexCalls implements [store.SearchIndex].
func (t *Tables) IndexCalls(ctx context.Context, entries []store.CallWords) (int64, error) {
	n := len(entries)
	ids, ends, terms, workspaces := make([]string, n), make([]int64, n), make([]string, n), make([]string, n)
	revs, titles := make([]int64, n), make([][]byte, n)
	for i, e := range entries {
		revs[i], titles[i] = e.Call.Rev, []byte(e.Title)
		ids[i], ends[i], terms[i], workspaces[i] = e.Call.ID, millis(e.Call.EndedAt), strings.Join(e.Terms, " "), e.Call.Workspace
	}
	return t.bulk(ctx, "index calls", indexCalls, n, ids, ends, terms, workspaces, revs, titles)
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
