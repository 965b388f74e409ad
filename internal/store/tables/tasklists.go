package tables

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// taskQuery collects the conditions of a list of tasks.
type taskQuery struct {
	with  string
	where []string
	split []string // a task also meets one of these; see ranges
	args  []any
	texts []string
	// viewed selects the ids of a viewer's tasks, if the last of split is their range.
	viewed string

	ascending bool
}

// arg adds an argument and returns its placeholder.
func (q *taskQuery) arg(v any) string {
	if s, ok := v.(string); ok {
		q.texts = append(q.texts, s)
	}
	q.args = append(q.args, v)
	return fmt.Sprintf("$%d", len(q.args))
}

// is adds an equality condition, unless value is empty.
func (q *taskQuery) is(column, value string) {
	if value != "" {
		q.where = append(q.where, column+" = "+q.arg(value))
	}
}

func (q *taskQuery) number(column, op string, value int64) {
	if value != 0 {
		q.where = append(q.where, column+op+q.arg(value))
	}
}

// among adds an "in" or "not in" condition, unless values is empty.
func among[T ~string | ~int32](q *taskQuery, column, op string, values []T) {
	if len(values) == 0 {
		return
	}
	names := make([]string, len(values))
	for i, v := range values {
		switch x := any(v).(type) {
		case int32:
			names[i] = q.arg(int64(x))
		default:
			names[i] = q.arg(fmt.Sprint(v))
		}
	}
	q.where = append(q.where, column+op+"("+strings.Join(names, ", ")+")")
}

// modes adds a condition on the mode. A single known mode is written as a literal, because the
// engines do not match a parameter with a partial index.
func (q *taskQuery) modes(modes []store.TaskMode) {
	if len(modes) == 1 {
		switch mode := modes[0]; mode {
		case store.TaskSelf, store.TaskTargeted, store.TaskPool, store.TaskStart:
			q.where = append(q.where, "mode = '"+string(mode)+"'")
			return
		}
	}
	among(q, "mode", " in ", modes)
}

// identity returns the condition that a column is an identity. An identity that ends in "::" is
// a prefix.
func (q *taskQuery) identity(column, who string) string {
	if below, ok := prefixEnd(who); ok && strings.HasSuffix(who, "::") {
		return column + " >= " + q.arg(who) + " and " + column + " < " + q.arg(below)
	}
	return column + " = " + q.arg(who)
}

// seen adds the conditions of SeenBy, SharedBy, Subjects and OrViewer.
func (q *taskQuery) seen(f *store.TaskFilter) {
	var any, held []string
	for _, who := range f.SeenBy {
		any, held = append(any, q.identity("creator", who)), append(held, q.identity(parentWorker, who))
	}
	for _, who := range f.SharedBy { // the creator selects an index
		endUsers := "cast(" + q.arg(f.SharedOwner+store.EndUserMark) + " as text)"
		any = append(any, q.identity("creator", who)+" and link in ('', 'plain') and (owner = "+q.arg(f.SharedOwner)+" or substr(owner, 1, length("+endUsers+")) = "+endUsers+")")
	}
	if len(held) > 0 {
		isHeld := strings.Join(held, " or ")
		any = []string{"(" + strings.Join(any, " or ") + ") and (not " + isChild + " or " + isHeld + ")"}
		if f.ParentID != "" || f.RootID != "" || len(f.IDs) > 0 { // any other list needs the creator's index
			any = append(any, isChild+" and ("+isHeld+")")
		}
	}
	for _, who := range f.SeenBy {
		any = append(any, q.identity("assigned_to", who))
		if len(f.IDs) > 0 { // the column has no index
			any = append(any, "length(replace(' ' || other_creators || ' ', "+q.arg(" "+who+" ")+", '')) < length(other_creators) + 2")
		}
	}
	for _, s := range f.Subjects {
		any = append(any, q.ofSubject(s))
	}
	switch seen := "(" + strings.Join(any, " or ") + ")"; {
	case len(any) == 0:
	case f.OrViewer == "":
		q.where = append(q.where, seen)
	default: // a subquery among the alternatives would keep the engines from using their indexes
		q.where, q.split = q.conditions(), []string{seen, q.viewedRange(f.OrViewer, seen)}
	}
}

// ofSubject returns the condition that a task's grant has a subject, which is a type and an id.
func (q *taskQuery) ofSubject(subject [2]string) string {
	return "subject_type = " + q.arg(subject[0]) + " and subject_id = " + q.arg(subject[1]) + " and subject_id <> ''"
}

// keyed returns a query for the ids of some tasks. It reads only their entries in the index of idempotency keys.
func (q *taskQuery) keyed(k store.KeyedTasks) string {
	below, _ := prefixEnd(k.Prefix)
	ids := "select id from tasks where (case when owner = '' then creator else owner end) = " + q.arg(k.Creator)
	if k.Workspace != "" {
		ids += " and workspace = " + q.arg(k.Workspace)
	}
	return ids + " and idempotency_key >= " + q.arg(k.Prefix) + " and idempotency_key < " + q.arg(below) + " and idempotency_key <> '' and owner = ''"
}

// descendants selects a task's descendants at any depth. A parent is created before its
// children, so there are no cycles.
const descendants = `with recursive below (id) as (
		select id from tasks where parent_id <> '' and parent_id = %[1]s
		union select t.id from tasks t join below b on t.parent_id = b.id where t.parent_id <> '') `

func newTaskQuery(f *store.TaskFilter) (*taskQuery, error) {
	q := &taskQuery{ascending: f.OldestFirst}
	if f.ParentID != "" && f.Descendants {
		q.with = fmt.Sprintf(descendants, q.arg(f.ParentID))
		q.where = append(q.where, "id in (select id from below)")
	} else if f.ParentID != "" {
		q.where = append(q.where, "parent_id = "+q.arg(f.ParentID), "parent_id <> ''")
	}
	q.split = q.ranges(f)
	q.seen(f)
	q.children(f)
	q.callers(f)
	if f.Viewer != "" {
		q.where = append(q.where, q.viewedBy(f.Viewer))
	}
	if f.Awaits != "" {
		q.where = append(q.where, "id in ("+q.awaiting(f)+")")
	}
	if f.Keyed != (store.KeyedTasks{}) {
		q.where = append(q.where, "id in ("+q.keyed(f.Keyed)+")")
	}
	if f.Creator != "" {
		q.where = append(q.where, q.identity("creator", f.Creator))
	}
	if f.Launch != "" {
		q.where = append(q.where, q.identity("launch", f.Launch))
	}
	among(q, "id", " in ", f.IDs)
	among(q, "launch", " in ", f.LaunchOf)
	switch {
	case f.OfOneUser():
		among(q, "workspace || ''", " in ", f.Workspaces) // the workspace's index would lead through the tasks of all users
	case f.HasOwnIndex():
		among(q, "cast(workspace as text)", " in ", f.Workspaces) // SQLite, which has no statistics, then ignores that index
	default:
		among(q, "workspace", " in ", f.Workspaces)
	}
	if !f.ByState() {
		among(q, "state", " in ", f.States)
	}
	among(q, "state", " not in ", f.NotStates)
	q.modes(f.Modes)
	among(q, "class", " not in ", f.NotClasses)
	among(q, "customer", " not in ", f.NotCustomers)
	if f.NoSuspects {
		q.where = append(q.where, isNoSuspect)
	}
	for _, column := range [...][2]string{ // a fixed order lets equal filters share a prepared statement
		{"task_type", f.Type},
		{"owner", f.Owner},
		{"root_caller", f.RootCaller},
		{"conversation_owner", f.ConversationOwner},
		{"target", f.Target},
		{"assigned_to", f.AssignedTo},
		{"holder", f.Holder},
		{"holder_session", f.HolderSession},
		{"holder_gateway", f.HolderGateway},
		{"implementation", f.Implementation},
		{"root_id", f.RootID},
		{"context_id", f.ContextID},
		{"correlation_id", f.CorrelationID},
		{"subject_type", f.SubjectType},
		{"subject_id", f.SubjectID},
		{"authority_mode", f.AuthorityMode},
		{"grant_id", f.GrantID},
		{"root_grant_id", f.RootGrantID},
	} {
		q.is(column[0], column[1])
	}
	q.number("class", " = ", int64(f.Class))
	q.number("priority", " = ", int64(f.Priority))
	q.number("priority", " >= ", int64(f.MinPriority))
	q.number("changed_at", " > ", millis(f.ChangedAfter))
	if !f.CreatedBefore.IsZero() {
		q.where = append(q.where, "created_at < "+q.arg(millis(f.CreatedBefore)))
	}
	q.number("created_at", " > ", millis(f.CreatedAfter))
	// These conditions select partial indexes.
	if f.Launches || f.Launch != "" || len(f.LaunchOf) > 0 {
		q.where = append(q.where, "launch <> ''")
	}
	if f.HolderGateway != "" {
		q.where = append(q.where, "holder_gateway <> ''")
	}
	if f.ByChange && f.ContextID == "" {
		q.where = append(q.where, "changed_at >= 0")
		if slices.Equal(f.Modes, []store.TaskMode{store.TaskPool}) {
			q.where = append(q.where, "target = ''")
		}
	}
	if f.Calls || f.Owner != "" || f.RootCaller != "" {
		q.where = append(q.where, "owner <> ''")
	}
	if f.RootCaller != "" {
		q.where = append(q.where, "created_at >= 0")
	}
	if f.NotLaunchesOfType != "" {
		q.where = append(q.where, "(mode <> 'start' or task_type <> "+q.arg(f.NotLaunchesOfType)+")")
	}
	if f.NoCalls {
		q.where = append(q.where, "owner = ''")
	}
	if f.RootID != "" {
		root := q.arg(f.RootID)
		q.where = append(q.where, "(id = "+root+" or root_id = "+root+" and root_id <> id)")
	}
	if f.ContextID != "" {
		q.where = append(q.where, "context_id <> ''")
	}
	if f.ShowsHold {
		q.where = append(q.where, "("+isOnHold+" or held_below = 1 and state not in ('waiting_input', 'waiting_authority'))")
	}
	if f.OfTriggers {
		q.where = append(q.where, "(select origin.spec from tasks origin where origin.id = tasks.tree_id) like '%"+triggerMark+"%'")
	}
	if f.NotScheduled {
		q.where = append(q.where, "idempotency_key not like 'schedule:________-____-____-____-____________:%'")
	}
	if f.Held {
		q.where = append(q.where, isOnHold)
	}
	if len(f.Terms) > 0 {
		q.where = append(q.where, q.hasTerms(f.Terms))
	}
	if f.NotReplaced {
		q.where = append(q.where, "gate <> 'replaced'")
	}
	if f.Active {
		q.where = append(q.where, "ended_at = 0")
	}
	if f.Phase != "" {
		q.where = append(q.where, "ended_at = 0", inPhase[f.Phase])
	}
	if f.Phase != "" && f.ContextID != "" {
		q.where = append(q.where, "implementation >= ''") // SQLite then reads only the conversation's open calls
	}
	return q, checkTexts(q.texts...)
}

const (
	isSubmitted = "(state in ('queued', 'assigned', 'starting') and attempt = 1 and started_at = 0)"
	isAsking    = "(state = 'waiting_input' and paused_at = 0)"
)

// inPhase is [store.Task.Phase] of an open task.
var inPhase = map[store.TaskPhase]string{
	store.PhaseSubmitted: isSubmitted,
	store.PhaseAsking:    isAsking,
	store.PhaseWorking:   "state <> 'waiting_authority' and not " + isSubmitted + " and not " + isAsking,
}

// conditions returns all that a task must meet.
func (q *taskQuery) conditions() []string {
	if len(q.split) == 0 {
		return q.where
	}
	return append(slices.Clip(q.where), "("+strings.Join(q.split, " or ")+")")
}

// text builds the query from its select clause, the conditions, and the clauses after them.
func (q *taskQuery) text(selected, rest string) string {
	where := ""
	if all := q.conditions(); len(all) > 0 {
		where = "where " + strings.Join(all, " and ")
	}
	return q.with + selected + where + rest
}

// Tasks implements [store.Tasks].
func (t *Tables) Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) ([]store.Task, error) {
	q, err := newTaskQuery(&f)
	if err == nil {
		err = checkTexts(after.ID)
	}
	if err != nil {
		return nil, err
	}
	order := "created_at"
	if f.ByChange {
		order = "changed_at"
	}
	if f.ByID {
		t.fromQuestions(q, &f)
		if after.ID != "" {
			q.where = append(q.where, "id < "+q.arg(after.ID))
		}
		return t.listTasks(ctx, q.text(selectTasks, " order by id desc limit "+q.arg(max(limit, 1))), q.args)
	}
	isNewestFirst := !f.ByChange && !f.OldestFirst
	if isNewestFirst {
		t.fromUser(q, &f)
	}
	if isNewestFirst && q.viewed != "" {
		return t.listViewed(ctx, q, after, limit)
	}
	if after != (store.TaskPage{}) {
		q.after(order, after)
	}
	return t.listFirst(ctx, q, order, q.arg(max(limit, 1)))
}

// QueuedTasks implements [store.Tasks].
func (t *Tables) QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error) {
	f.States = nil
	q, err := newTaskQuery(&f)
	if err != nil {
		return nil, err
	}
	q.where = append(q.where, "state = 'queued'", "due_at = 0") // excludes tasks in a backoff
	return t.listTasks(ctx, q.text(selectTasks, " order by priority desc, created_at, id limit "+q.arg(max(limit, 1))), q.args)
}

func (t *Tables) listTasks(ctx context.Context, query string, args []any) (all []store.Task, err error) {
	err = t.db.Read(ctx, "list tasks", func(r Reader) (err error) {
		all, err = readTasks(r, query, args...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// AssignedTasks implements [store.Tasks].
func (t *Tables) AssignedTasks(ctx context.Context, identities []string, limit int) ([]store.Task, error) {
	if len(identities) == 0 {
		return nil, nil
	}
	if err := checkTexts(identities...); err != nil {
		return nil, err
	}
	q := &taskQuery{where: []string{"ended_at = 0", "state <> 'queued'"}}
	among(q, "assigned_to", " in ", identities)
	return t.listTasks(ctx, q.text(selectTasks, " order by priority desc, created_at, id limit "+q.arg(max(limit, 1))), q.args)
}

// TargetsWithQueue implements [store.Tasks].
func (t *Tables) TargetsWithQueue(ctx context.Context, identities []string) ([]string, error) {
	if len(identities) == 0 {
		return nil, nil
	}
	if err := checkTexts(identities...); err != nil {
		return nil, err
	}
	q := &taskQuery{}
	rows := make([]string, len(identities))
	for i, identity := range identities {
		rows[i] = "(cast(" + q.arg(identity) + " as text))"
	}
	return t.texts(ctx, "list identities with queued tasks", fmt.Sprintf(targetsWithQueue, strings.Join(rows, ", ")), q.args...)
}

// TaskAssignments implements [store.Tasks].
func (t *Tables) TaskAssignments(ctx context.Context, gateway string) ([]store.TaskAssignment, error) {
	if err := checkTexts(gateway); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "list the tasks of a gateway", taskHolds, []any{gateway}, func(h *store.TaskAssignment) []any {
		return []any{&h.ID, &h.Session, &h.Rev, &h.RunningTurn}
	})
}

// TasksQueuedBefore implements [store.Tasks].
func (t *Tables) TasksQueuedBefore(ctx context.Context, before time.Time, limit int) ([]store.Task, error) {
	return t.listTasks(ctx, queuedBefore, []any{millis(before), max(limit, 1)})
}

// OpenTasks implements [store.Tasks].
func (t *Tables) OpenTasks(ctx context.Context, workspace string) (int, error) {
	if err := checkTexts(workspace); err != nil {
		return 0, err
	}
	var n int64
	_, err := t.readRow(ctx, "count open tasks", openTasks, []any{workspace}, &n)
	return int(n), err
}

// CountTasks implements [store.Tasks].
func (t *Tables) CountTasks(ctx context.Context, f store.TaskFilter, most int) (int, error) {
	q, err := newTaskQuery(&f)
	if err != nil {
		return 0, err
	}
	query := q.counting(most)
	return t.countTasks(ctx, query, q.args)
}

func (t *Tables) countTasks(ctx context.Context, query string, args []any) (int, error) {
	var n int64
	_, err := t.readRow(ctx, "count tasks", query, args, &n)
	return int(n), err
}

var (
	dueTasks      = selectTasks + `where due_at > 0 and due_at <= $1 order by due_at limit $2`
	inTargetQueue = `state = 'queued' and due_at = 0 and mode = 'targeted'`
	inPoolQueue   = `state = 'queued' and due_at = 0 and mode = 'pool'`
	// queuedTargets and queuedPools skip from one queue to the next in the index,
	// where "select distinct" would read every queued task.
	queuedTargets = `with recursive queues (name) as (
			select (select target from tasks where ` + inTargetQueue + ` and target > $1 order by target limit 1)
			union all
			select (select target from tasks where ` + inTargetQueue + ` and target > queues.name order by target limit 1)
			from queues where name is not null)
		select name from queues where name is not null limit $2`
	firstPool        = ` order by workspace, implementation limit 1`
	targetsWithQueue = `with asked (name) as (values %s) select name from asked
		where (select 1 from tasks where ` + inTargetQueue + ` and target = asked.name order by owner limit 1) is not null`
	// A task in a backoff does not wait for a worker. A call can also have a due_at because its conversation is busy.
	queuedBefore = selectTasks + `where ` + isWaiting + ` and changed_at < $1 and (due_at = 0 or owner <> '') order by changed_at limit $2`
	taskHolds    = `select id, holder_session, rev,
			case when state = 'running' and mode in ('pool', 'targeted') and launch = '' then turn else 0 end from tasks
		where ended_at = 0 and holder_gateway <> '' and holder_gateway = $1
			and (holder = assigned_to or profile <> '' and state in ('assigned', 'starting'))`
	openTasks    = `select cast(coalesce(sum(tasks), 0) as bigint) from task_counts where workspace = $1`
	taskGateways = `select distinct holder_gateway from tasks where ended_at = 0 and holder_gateway <> ''`
	// The range of launch makes SQLite read tasks_one_launch.
	launchers = `select distinct coalesce(nullif(creator, ''), profile) from tasks
		where launch > '' and launch <> '' and ended_at = 0 and task_type = $1 and (creator <> '' or state <> 'queued')`
	unnotifiedTasks = selectTasks + `where told < rev and changed_at < $1 order by changed_at limit $2`
)

// DueTasks implements [store.Tasks].
func (t *Tables) DueTasks(ctx context.Context, now time.Time, limit int) ([]store.Task, error) {
	return t.listTasks(ctx, dueTasks, []any{millis(now), max(limit, 1)})
}

// UnnotifiedTasks implements [store.Tasks].
func (t *Tables) UnnotifiedTasks(ctx context.Context, before time.Time, limit int) ([]store.Task, error) {
	return t.listTasks(ctx, unnotifiedTasks, []any{millis(before), max(limit, 1)})
}

// QueuedTargets implements [store.Tasks].
func (t *Tables) QueuedTargets(ctx context.Context, after string, limit int) ([]string, error) {
	if err := checkTexts(after); err != nil {
		return nil, err
	}
	return t.texts(ctx, "list targets with queued tasks", queuedTargets, after, max(limit, 1))
}

// poolsWhere returns the query for the pools in a partial index. It reads one entry for each.
func poolsWhere(condition string) string {
	return `with recursive queues (head) as (
			select coalesce(
				(select id from tasks where ` + condition + ` and workspace = $1 and implementation > $2` + firstPool + `),
				(select id from tasks where ` + condition + ` and workspace > $1` + firstPool + `))
			union all
			select coalesce(
				(select id from tasks where ` + condition + ` and workspace = p.workspace and implementation > p.implementation` + firstPool + `),
				(select id from tasks where ` + condition + ` and workspace > p.workspace` + firstPool + `))
			from queues join tasks p on p.id = queues.head)
		select (select workspace from tasks where id = queues.head), (select implementation from tasks where id = queues.head)
		from queues where head is not null limit $3`
}

var queuedPools = poolsWhere(inPoolQueue)

// QueuedPools implements [store.Tasks].
func (t *Tables) QueuedPools(ctx context.Context, after store.Pool, limit int) ([]store.Pool, error) {
	return t.listPools(ctx, "list pools with queued tasks", queuedPools, after, limit)
}

func (t *Tables) listPools(ctx context.Context, what, query string, after store.Pool, limit int) ([]store.Pool, error) {
	if err := checkTexts(after.Workspace, after.Implementation); err != nil {
		return nil, err
	}
	return readRows(ctx, t, what, query, []any{after.Workspace, after.Implementation, max(limit, 1)}, func(p *store.Pool) []any {
		return []any{&p.Workspace, &p.Implementation}
	})
}

// TaskGateways implements [store.Tasks].
func (t *Tables) TaskGateways(ctx context.Context) ([]string, error) {
	return t.texts(ctx, "list gateways that hold tasks", taskGateways)
}

// Launchers implements [store.Tasks].
func (t *Tables) Launchers(ctx context.Context, launchType string) ([]string, error) {
	return t.texts(ctx, "list launchers", launchers, launchType)
}
