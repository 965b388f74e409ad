package tables

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

var clearTitle = conversationUpdate{set: `title = $4`, onlyIf: `c.renamed = 0`}

const (
	selectOwnedKeys = `select workspace, scope, implementation, key, form, value from kv
		where owner = $1 and owner <> '' and (workspace, scope, implementation, key) > ($2, $3, $4, $5) and (expires_at is null or expires_at > $6)
		order by workspace, scope, implementation, key limit $7`
	selectKeyOwners = `select distinct owner from kv where owner >= $1 and owner < $2 and owner <> ''
		and substr(owner, length(owner) - length(cast($3 as text)) + 1) = cast($3 as text) order by 1`
	selectWrittenState = `select key, value from call_state where task_id = $1 and key > $2 and deleted = 0 order by key limit $3`
	// endMembership keeps the row, because the caches learn only of changed rows.
	endMembership = `update members set until = 0, ruling = case when ruling = 2 then 2 else 0 end, change = $3, changed_at = $4
		where user_id = $1 and workspace = $2 and (until > 0 or ruling = 1)`
)

// endUser returns the condition that the root caller is an end user with a name.
func (q *taskQuery) endUser(name string) string {
	suffix := "cast(" + q.arg(store.EndUserMark+name) + " as text)"
	service := "substr(root_caller, 1, abs(length(root_caller) - length(" + suffix + ")))" // PostgreSQL rejects a negative length
	return service + " || " + suffix + " = root_caller and " + service + " not like '%#%'"
}

// callers adds the conditions of Person, Roots and RootIDs.
func (q *taskQuery) callers(f *store.TaskFilter) {
	if f.Person != "" {
		user := "us::" + f.Person + "::"
		q.where = append(q.where, "(root_caller = "+q.arg(user)+" or "+q.endUser(f.Person)+")")
		if f.Roots { // the creator selects an index
			q.where = append(q.where, "("+q.identity("creator", user)+" or "+q.identity("creator", "sv::")+")")
		}
	}
	if f.Roots {
		q.where = append(q.where, "link = ''")
	}
	if len(f.RootIDs) > 0 {
		q.where = append(q.where, q.belowRoots(f.RootIDs))
	}
}

// belowRoots returns the condition that a task descends from one of some roots.
func (q *taskQuery) belowRoots(ids []string) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = q.arg(id)
	}
	return "root_id in (" + strings.Join(names, ", ") + ") and root_id <> id"
}

// EndUsersNamed implements [store.Reports].
func (t *Tables) EndUsersNamed(ctx context.Context, name string, limit int) ([]string, error) {
	if err := checkTexts(name); err != nil {
		return nil, err
	}
	q := &taskQuery{}
	q.split = t.endUserRanges(q, name)
	query := "select distinct root_caller from (" + q.union("root_caller", "") + ") as named order by 1 limit " + q.arg(max(limit, 1))
	return t.scans().texts(ctx, "list end users", query, q.args...)
}

// OwnedKeys implements [store.Reports].
func (t *Tables) OwnedKeys(ctx context.Context, owner string, after store.OwnedKey, limit int) ([]store.OwnedKey, error) {
	if err := checkTexts(owner); err != nil {
		return nil, err
	}
	args := []any{owner, after.Workspace, int64(after.Scope), after.Implementation, after.Key, t.now(), max(limit, 1)}
	return readRows(ctx, t, "list the keys of an owner", selectOwnedKeys, args, func(k *store.OwnedKey) []any {
		return []any{&k.Workspace, &k.Scope, &k.Implementation, &k.Key, &k.Form, &k.Value}
	})
}

// KeyOwners implements [store.Reports].
func (t *Tables) KeyOwners(ctx context.Context, prefix, suffix string) ([]string, error) {
	if err := checkTexts(prefix, suffix); err != nil {
		return nil, err
	}
	below, _ := prefixEnd(prefix)
	return t.scans().texts(ctx, "list the owners of keys", selectKeyOwners, prefix, below, suffix)
}

// WrittenState implements [store.Reports].
func (t *Tables) WrittenState(ctx context.Context, id, after string, limit int) ([]store.StateEntry, error) {
	if err := checkTexts(id, after); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "list the state of a call", selectWrittenState, []any{id, after, max(limit, 1)},
		func(e *store.StateEntry) []any { return []any{&e.Key, &e.Value} })
}

// RemoveTraces implements [store.Conversations].
func (t *Tables) RemoveTraces(ctx context.Context, call *store.Task) error {
	return t.db.Transact(ctx, "remove a call from its conversation", func(w Writer) error {
		if _, err := w.Exec(t.updateOf(clearTitle), keyArgs(call.Thread().ConversationKey, []byte{})...); err != nil {
			return err
		}
		return deleteStateOf(w, call.ID)
	})
}

// RemoveMemberships implements [store.Reports].
func (t *Tables) RemoveMemberships(ctx context.Context, user string) (ended int64, err error) {
	all, err := t.MembershipsOf(ctx, user)
	if err != nil || len(all) == 0 {
		return 0, err
	}
	err = t.db.Transact(ctx, "end memberships", func(w Writer) error {
		last, err := takeNumbers(w, membersCounter, len(all))
		ended = 0
		for i := 0; i < len(all) && err == nil; i++ {
			var n int64
			n, err = w.Exec(endMembership, user, all[i].Workspace, last-int64(i), t.now())
			ended += n
		}
		return signalIfChanged(w, ended, err, store.SubjectMembers)
	})
	return ended, err
}

// Scrub implements [store.Reports] without removing anything. An engine overrides it.
func (*Tables) Scrub(context.Context) (store.Residue, error) {
	return store.Residue{FreedPages: true, Terms: true}, nil
}
