package tables

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Workspaces = (*Tables)(nil)

const (
	selectWorkspaces       = `select name, era, created_at, created_by, deleted_at, change from workspaces `
	selectWorkspace        = selectWorkspaces + `where name = $1`
	selectLiveWorkspaces   = selectWorkspaces + `where deleted_at is null order by name`
	selectWorkspaceChanges = selectWorkspaces + `where change > $1 order by change limit $2`

	insertWorkspace = `insert into workspaces (name, era, created_at, created_by, purged, change) values ($1, 0, $2, $3, 0, $4)`
	reuseWorkspace  = `update workspaces set era = era + 1, created_at = $2, created_by = $3, deleted_at = null, purged = 0, change = $4
		where name = $1 and deleted_at is not null`
	deleteWorkspace = `update workspaces set deleted_at = $2, purged = 0, change = $3 where name = $1 and deleted_at is null`

	selectMembersIn = selectMembers + `where workspace = $1 and user_id > $2 order by user_id limit $3`

	expireWorkspaces = `delete from workspaces where deleted_at < $1 and purged = 1 and name in
		(select name from workspaces where deleted_at < $1 and purged = 1 limit $2)`
)

// endMembers clears memberships and overrides. The rows stay until they expire, so that
// gateways see the change.
var endMembers = &Bulk{
	Row: `update members set until = 0, ruling = 0, change = $3, changed_at = $4 where user_id = $1 and workspace = $2`,
	Rows: `update members set until = 0, ruling = 0, change = c.n, changed_at = $4
		from unnest($1::text[], $3::bigint[]) as c (u, n) where members.user_id = c.u and members.workspace = $2`,
}

// workspacesCounter numbers the changes of workspaces. Its row lock also serialises the
// writers.
const workspacesCounter = "workspaces"

type workspaceRow struct {
	store.Workspace
	change int64
}

func readWorkspaces(r Reader, query string, args ...any) (all []workspaceRow, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		var w workspaceRow
		var generation, created int64
		var deleted *int64
		err := scan(&w.Name, &generation, &created, &w.CreatedBy, &deleted, &w.change)
		w.Generation, w.CreatedAt = uint32(min(generation, math.MaxUint32)), time.UnixMilli(created)
		if deleted != nil {
			w.DeletedAt = time.UnixMilli(*deleted)
		}
		all = append(all, w)
		return err
	})
	return all, err
}

func (t *Tables) workspaceRows(ctx context.Context, what, query string, args ...any) ([]workspaceRow, error) {
	var all []workspaceRow
	err := t.db.Read(ctx, what, func(r Reader) (err error) {
		all, err = readWorkspaces(r, query, args...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

func workspaces(rows []workspaceRow) []store.Workspace {
	var all []store.Workspace
	for _, w := range rows {
		all = append(all, w.Workspace)
	}
	return all
}

// CreateWorkspace implements [store.Workspaces].
func (t *Tables) CreateWorkspace(ctx context.Context, name, by string) (w store.Workspace, created bool, err error) {
	if err := checkTexts(name, by); err != nil {
		return store.Workspace{}, false, err
	}
	known, err := t.workspaceRows(ctx, "read a workspace", selectWorkspace, name)
	switch {
	case err != nil:
		return store.Workspace{}, false, err
	case len(known) > 0 && known[0].Exists():
		return known[0].Workspace, false, nil
	case len(known) > 0:
		// The background purge may not have run yet.
		if _, err := t.purge(ctx, name); err != nil {
			return store.Workspace{}, false, err
		}
	}
	now := t.now()
	err = t.db.Transact(ctx, "create a workspace", func(wr Writer) error {
		created = false
		number, err := takeNumbers(wr, workspacesCounter, 1)
		if err != nil {
			return err
		}
		rows, err := readWorkspaces(wr, selectWorkspace, name)
		if err != nil {
			return err
		}
		w = store.Workspace{Name: name, CreatedAt: time.UnixMilli(now), CreatedBy: by}
		query := insertWorkspace
		if len(rows) > 0 {
			if rows[0].Exists() {
				w = rows[0].Workspace
				return nil
			}
			if remaining := rows[0].DeletedAt.Add(store.WorkspaceCooldown).Sub(time.UnixMilli(now)); remaining > 0 {
				return &store.CooldownError{Name: name, After: remaining}
			}
			w.Generation, query = rows[0].Generation+1, reuseWorkspace
		}
		changed, err := wr.Exec(query, name, now, by, number)
		created = changed > 0
		return signalIfChanged(wr, changed, err, store.SubjectWorkspaces)
	})
	if err != nil {
		return store.Workspace{}, false, err
	}
	return w, created, nil
}

// DeleteWorkspace implements [store.Workspaces].
func (t *Tables) DeleteWorkspace(ctx context.Context, name string) (deleted bool, err error) {
	if err := checkTexts(name); err != nil {
		return false, err
	}
	now := t.now()
	err = t.db.Transact(ctx, "delete a workspace", func(w Writer) error {
		deleted = false
		number, err := takeNumbers(w, workspacesCounter, 1)
		if err != nil {
			return err
		}
		changed, err := w.Exec(deleteWorkspace, name, now, number)
		if err != nil || changed == 0 {
			return err
		}
		deleted = true
		if err := endMemberships(w, name, now); err != nil {
			return err
		}
		if err := endRules(w, name); err != nil {
			return err
		}
		if err := endGrants(w, name, now); err != nil {
			return err
		}
		if err := endControls(w, name); err != nil {
			return err
		}
		if _, err := deleteSchedules(w, store.ScheduleFilter{Workspace: name}); err != nil {
			return err
		}
		if err := endImplementations(w, name); err != nil {
			return err
		}
		if _, err := w.Exec(deleteCardsIn, name); err != nil {
			return err
		}
		if _, err := w.Exec(deletePoolsIn, name); err != nil {
			return err
		}
		if err := revokeWorkspace(w, name, now); err != nil {
			return err
		}
		return w.Changed(store.SubjectWorkspaces)
	})
	return deleted && err == nil, err
}

// endMemberships ends all memberships of a workspace. It locks the counter before it reads
// them, so a concurrent LearnMembership is either included or waits.
func endMemberships(w Writer, name string, now int64) error {
	if _, err := takeNumbers(w, membersCounter, 1); err != nil {
		return err
	}
	in, err := readMembers(w, selectMembersIn, name, "", int64(math.MaxInt32))
	if err != nil || len(in) == 0 {
		return err
	}
	last, err := takeNumbers(w, membersCounter, len(in))
	if err != nil {
		return err
	}
	users, numbers := make([]string, len(in)), make([]int64, len(in))
	for i, m := range in {
		users[i], numbers[i] = m.User, last-int64(len(in)-1-i)
	}
	changed, err := w.Bulk(endMembers, len(in), nil, users, name, numbers, now)
	return signalIfChanged(w, changed, err, store.SubjectMembers)
}

// Workspaces implements [store.Workspaces].
func (t *Tables) Workspaces(ctx context.Context) ([]store.Workspace, error) {
	all, err := t.workspaceRows(ctx, "list workspaces", selectLiveWorkspaces)
	return workspaces(all), err
}

// WorkspaceChanges implements [store.Workspaces].
func (t *Tables) WorkspaceChanges(ctx context.Context, after store.Cursor, limit int) ([]store.Workspace, store.Cursor, error) {
	var all []workspaceRow
	next, err := t.changes(ctx, "read changes of workspaces", workspacesCounter, after, func(r Reader) (n int, last int64, err error) {
		all, err = readWorkspaces(r, selectWorkspaceChanges, int64(after), max(limit, 1))
		if n = len(all); n > 0 {
			last = all[n-1].change
		}
		return n, last, err
	})
	if err != nil {
		return nil, after, err
	}
	return workspaces(all), next, nil
}

// ExpireWorkspaces implements [store.Workspaces].
func (t *Tables) ExpireWorkspaces(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire workspaces", expireWorkspaces, before)
}

// MembershipsIn implements [store.Workspaces].
func (t *Tables) MembershipsIn(ctx context.Context, workspace, after string, limit int) ([]store.Membership, error) {
	if err := checkTexts(workspace, after); err != nil {
		return nil, err
	}
	all, err := t.members(ctx, "list memberships", selectMembersIn, workspace, after, int64(max(limit, 1)))
	return memberships(all), err
}
