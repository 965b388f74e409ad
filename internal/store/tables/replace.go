package tables

import (
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

// These statements take a conversation's key, and the id of a call in it.

// retitle follows the replacement of all calls.
var retitle = conversationUpdate{
	set:    `title = $5`,
	onlyIf: `c.renamed = 0 and not exists (select 1 from tasks where ` + ofConversation + ` and gate <> 'replaced' and id <> $4)`,
}

const (
	isReplaced = ofConversation + ` and gate <> 'replaced' and (created_at, id) >= ((select created_at from tasks where id = $4), $4)`
	// withFamily finds the replaced calls and their descendants. A test for the link 'child' could select the index of trees.
	withFamily = `with recursive family (id, context_id) as (select id, context_id from tasks where ` + isReplaced + `
		union select t.id, t.context_id from family join tasks t on t.parent_id = family.id and t.parent_id <> '' and t.link <> '' and t.link <> 'detached') `
	inFamily = `id in (select id from family where context_id <> '')`
	isBelow  = inFamily + ` and gate <> 'replaced' and (conversation_owner <> $2 or context_id <> $3)`

	lockFamilyConversations = withFamily + `select 1 from conversations where (workspace, owner, context_id) in
		(select workspace, conversation_owner, context_id from tasks where ` + isBelow + `) order by workspace, owner, context_id`
	lockFamily = withFamily + `select 1 from tasks where ` + inFamily + ` order by id`

	nextCall = `coalesce((select id ` + callsBesideNew + ` and gate <> 'replaced' and (created_at, id) > (n.created_at, n.id) order by created_at, id limit 1), '')`
)

var (
	selectReplaced = selectTasks + `where ` + isReplaced + ` order by created_at, id limit ` + strconv.Itoa(store.MaxReplaced+1)
	selectBelow    = withFamily + selectTasks + `where ` + isBelow + ` order by created_at desc, id desc limit ` + strconv.Itoa(store.MaxReplacedBelow+1)
)

var selectNextCalls = &Bulk{
	Row:  `select id, ` + nextCall + ` from tasks n where id = $1`,
	Rows: `select id, ` + nextCall + ` from tasks n where id = any($1::text[])`,
}

// readReplaced sets Replaced and Below of a view. It locks these calls, because the steps of running ones would
// otherwise keep changing their revisions.
func (t *Tables) readReplaced(w Writer, view *store.ThreadView, replaces string) error {
	args := keyArgs(view.New.Thread().ConversationKey, replaces)
	if t.o.ForUpdate != "" {
		// After a pipeline, the transaction finds rows by key. PostgreSQL expects a large family, and would scan the table.
		conversations, calls := &Bulk{Rows: lockFamilyConversations + t.o.ForUpdate}, &Bulk{Rows: lockFamily + t.o.ForUpdate}
		if err := w.Pipeline(Step{conversations, 1, nil, args}, Step{calls, 1, nil, args}); err != nil {
			return err
		}
	}
	replaced, err := readTasks(w, selectReplaced, args...)
	if err != nil || len(replaced) == 0 || replaced[0].ID != replaces {
		return err
	}
	view.Replaced = replaced
	view.Below, err = readBelow(w, args)
	return err
}

func readBelow(r Reader, args []any) ([]store.Descendant, error) {
	calls, err := readTasks(r, selectBelow, args...)
	if err != nil || len(calls) == 0 {
		return nil, err
	}
	ids, next := make([]string, len(calls)), make(map[string]string, len(calls))
	for i := range calls {
		ids[i] = calls[i].ID
	}
	_, err = r.Bulk(selectNextCalls, len(ids), func(scan Scan) error {
		var id, follower string
		err := scan(&id, &follower)
		next[id] = follower
		return err
	}, ids)
	below := make([]store.Descendant, len(calls))
	for i := range calls {
		below[i] = store.Descendant{Task: calls[i], Next: next[calls[i].ID]}
	}
	return below, err
}

// clearReplaced deletes the state of the calls that writes have replaced. If no earlier call is left, the new
// call gives the conversation its title.
func (t *Tables) clearReplaced(w Writer, c *store.NewCall, writes []*store.TaskWrite) error {
	if _, err := w.Exec(t.updateOf(retitle), keyArgs(c.Task.Thread().ConversationKey, c.Task.ID, c.Title)...); err != nil {
		return err
	}
	var ids []string
	for _, write := range writes {
		if write.Task.Gate == store.GateReplaced {
			ids = append(ids, write.Task.ID)
		}
	}
	return deleteStateOf(w, ids...)
}
