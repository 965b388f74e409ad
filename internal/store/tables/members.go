package tables

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Members = (*Tables)(nil)

const (
	// nextNumbers takes numbers from a counter and returns the last. The row lock blocks other
	// writers until this transaction is visible. Without it a reader could see a number and
	// miss a lower one that commits later.
	nextNumbers = `insert into counters (name, value) values ($1, $2)
		on conflict (name) do update set value = counters.value + excluded.value returning value`
	selectCounter = `select value from counters where name = $1`

	selectMembers   = `select user_id, workspace, until, ruling, change, changed_at, ended_overrides, cancels_tasks from members `
	selectMembersOf = selectMembers + `where user_id = $1 order by workspace`
	selectOverrides = selectMembers + `where ruling = $1 order by workspace, user_id`
	selectDeleted   = `select 1 from workspaces where name = $1 and deleted_at is not null`
	selectChanges   = selectMembers + `where change > $1 order by change limit $2`

	insertMember = `insert into members (user_id, workspace, until, ruling, change, changed_at) `
	laterMember  = ` on conflict (user_id, workspace) do update set
			until = excluded.until, change = excluded.change, changed_at = excluded.changed_at
		where excluded.until > members.until`
	// overrideMember also applies a removal that repeats one of release 1.0.0, which has left the user's tasks.
	overrideMember = `insert into members (user_id, workspace, until, ruling, change, changed_at, cancels_tasks) values ($1, $2, 0, $3, $4, $5, 1)
		on conflict (user_id, workspace) do update set
			ruling = excluded.ruling, change = excluded.change, changed_at = excluded.changed_at, cancels_tasks = 1,
			ended_overrides = members.ended_overrides + case when members.ruling in (0, excluded.ruling) then 0 else 1 end
		where excluded.ruling <> members.ruling or members.ruling = 2 and members.cancels_tasks = 0`

	expireMembers = `delete from members where until < $1 and changed_at < $1 and ruling = 0 and (user_id, workspace) in
		(select user_id, workspace from members where until < $1 and changed_at < $1 and ruling = 0 limit $2)`
)

var learnMembers = &Bulk{
	Row: insertMember + `values ($1, $2, $3, 0, $4, $5)` + laterMember,
	Rows: insertMember + `select c.u, c.w, c.until, 0, c.n, $5::bigint
		from unnest($1::text[], $2::text[], $3::bigint[], $4::bigint[]) as c (u, w, until, n)` + laterMember,
}

// membersCounter numbers the changes of members.
const membersCounter = "members"

// LearnMembership implements [store.Members].
func (t *Tables) LearnMembership(ctx context.Context, user string, workspaces []string, until time.Time) error {
	if err := checkTexts(append([]string{user}, workspaces...)...); err != nil {
		return err
	}
	expires := until.UnixMilli()
	if expires <= 0 || len(workspaces) == 0 {
		return nil
	}
	known, err := t.members(ctx, "read memberships", selectMembersOf, user)
	if err != nil {
		return err
	}
	var added []store.Membership
	for _, ws := range slices.Compact(slices.Sorted(slices.Values(workspaces))) {
		if !slices.ContainsFunc(known, func(m member) bool { return m.Workspace == ws && m.until >= expires }) {
			added = append(added, store.Membership{User: user, Workspace: ws, Until: until})
		}
	}
	if len(added) == 0 {
		return nil
	}
	return t.learnings.Do(ctx, user, added)
}

// learnAll stores the memberships of distinct users, who thus share one lock of the counter.
func (t *Tables) learnAll(ctx context.Context, byUser [][]store.Membership) error {
	for _, batch := range batches(t, slices.Concat(byUser...)) {
		n, now := len(batch), t.now()
		users, workspaces, expiries, numbers := make([]string, n), make([]string, n), make([]int64, n), make([]int64, n)
		for i, m := range batch {
			users[i], workspaces[i], expiries[i] = m.User, m.Workspace, m.Until.UnixMilli()
		}
		err := t.db.Transact(ctx, "learn memberships", func(w Writer) error {
			last, err := takeNumbers(w, membersCounter, n)
			if err != nil {
				return err
			}
			for i := range numbers {
				numbers[i] = last - int64(n-1-i)
			}
			changed, err := w.Bulk(learnMembers, n, nil, users, workspaces, expiries, numbers, now)
			return signalIfChanged(w, changed, err, store.SubjectMembers)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// takeNumbers takes n numbers from a counter and returns the last. It locks the counter until
// the transaction ends.
func takeNumbers(w Writer, counter string, n int) (last int64, err error) {
	_, err = one(w, nextNumbers, []any{counter, int64(n)}, &last)
	return last, err
}

// OverrideMembership implements [store.Members].
func (t *Tables) OverrideMembership(ctx context.Context, user, workspace string, r store.Override) error {
	if r < store.NoOverride || r > store.OverrideOut {
		return store.ErrOverride
	}
	if err := checkTexts(user, workspace); err != nil {
		return err
	}
	now := t.now()
	return t.db.Transact(ctx, "override a membership", func(w Writer) error {
		number, err := takeNumbers(w, membersCounter, 1)
		if err != nil {
			return err
		}
		// A deletion of the workspace takes the same lock. It has therefore either committed,
		// or will find and clear this override. The override must not survive into a new
		// workspace of the same name.
		var found int64
		if gone, err := one(w, selectDeleted, []any{workspace}, &found); err != nil || gone {
			return cmp.Or(err, store.ErrNotFound)
		}
		changed, err := w.Exec(overrideMember, user, workspace, int64(r), number, now)
		return signalIfChanged(w, changed, err, store.SubjectMembers)
	})
}

// MembershipsOf implements [store.Members].
func (t *Tables) MembershipsOf(ctx context.Context, user string) ([]store.Membership, error) {
	if err := checkTexts(user); err != nil {
		return nil, err
	}
	all, err := t.members(ctx, "read memberships", selectMembersOf, user)
	return memberships(all), err
}

// Overrides implements [store.Members].
func (t *Tables) Overrides(ctx context.Context, r store.Override) ([]store.Membership, error) {
	if r < store.NoOverride || r > store.OverrideOut {
		return nil, store.ErrOverride
	}
	all, err := t.members(ctx, "list membership overrides", selectOverrides, int64(r))
	return memberships(all), err
}

// member is a row of members.
type member struct {
	store.Membership
	until, change int64
}

func memberships(rows []member) []store.Membership {
	var all []store.Membership
	for _, m := range rows {
		all = append(all, m.Membership)
	}
	return all
}

func (t *Tables) members(ctx context.Context, what, query string, args ...any) ([]member, error) {
	var all []member
	err := t.db.Read(ctx, what, func(r Reader) (err error) {
		all, err = readMembers(r, query, args...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

func readMembers(r Reader, query string, args ...any) (all []member, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		var m member
		var override, changedAt, cancelsTasks int64
		err := scan(&m.User, &m.Workspace, &m.until, &override, &m.change, &changedAt, &m.EndedOverrides, &cancelsTasks)
		m.Override, m.ChangedAt = store.Override(override), time.UnixMilli(changedAt)
		m.CancelsTasks = m.Override == store.OverrideOut && cancelsTasks != 0
		if m.until > 0 {
			m.Until = time.UnixMilli(m.until)
		}
		all = append(all, m)
		return err
	})
	return all, err
}

// MembershipChanges implements [store.Members].
func (t *Tables) MembershipChanges(ctx context.Context, after store.Cursor, limit int) ([]store.Membership, store.Cursor, error) {
	var all []member
	next, err := t.changes(ctx, "read changes of memberships", membersCounter, after, func(r Reader) (n int, last int64, err error) {
		all, err = readMembers(r, selectChanges, int64(after), max(limit, 1))
		if n = len(all); n > 0 {
			last = all[n-1].change
		}
		return n, last, err
	})
	if err != nil {
		return nil, after, err
	}
	return memberships(all), next, nil
}

// ExpireMemberships implements [store.Members].
func (t *Tables) ExpireMemberships(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire memberships", expireMembers, before)
}
