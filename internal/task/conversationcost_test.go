package task

import (
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// useConversation adds a call to two threads of a conversation, and runs the jobs that concern it. It
// returns what was read.
func (c *callCosts) useConversation() float64 {
	ctx, leases := c.t.Context(), local.New(nil)
	net := rpc.NewPeers(leases, nil)
	defer net.Close()
	s := New(Options{Store: tables.New(c.meter, tables.Options{Now: time.Now, Lateral: c.lateral}), Router: &fakeRouter{}, Peers: net, Presence: leases, Settings: tasksettings.Settings{MaxOpen: 1 << 20}})
	defer s.Close()
	c.read = 0
	for _, r := range []*aetherv1.CreateTaskRequest{
		{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: costTarget},
		{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "worker"},
	} {
		r.Call, r.ContextId = &aetherv1.CallRequest{WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_QUEUE}, "trip"
		if _, err := s.Creation.CreateFor(ctx, boss, r); err != nil {
			c.t.Fatal(err)
		}
		s.chores.Wait()
	}
	if err := errors.Join(s.conversations.Sweep(ctx), s.expireTasks(ctx)); err != nil {
		c.t.Fatal(err)
	}
	return c.read
}

// compareConversations fails if a conversation with five times the calls costs more than a factor times as
// much. Half of the calls are blocked, and the conversation keeps the others past their own retention.
func (c *callCosts) compareConversations(factor float64) {
	c.useConversation()
	calls, first := testtier.Size(2500, 50_000), 1
	var read []float64
	for _, last := range []int{calls / 5, calls} {
		c.queue(first, last, "owner")
		first = last + 1
		const added = ` where id like 'copy-%' and gate = 'admitted'`
		c.exec(fmt.Sprintf(`update tasks set gate = 'released', state = 'completed', ended_at = 1, root_id = id, expires_from = %d`, time.Now().UnixMilli()) +
			added + ` and substr(id, length(id)) < '5'`)
		c.exec(`update tasks set gate = 'queue', due_at = 1, root_id = id` + added)
		c.filled()
		read = append(read, c.useConversation())
	}
	if c.t.Logf("read %v with %d and %d calls in each thread", read, calls/5, calls); read[0] == 0 || read[1] > read[0]*factor {
		c.t.Error("the cost depends on the length of the conversation")
	}
}

func TestLongConversationCostsNoMorePagesOnSQLite(t *testing.T) {
	t.Parallel()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	defer func() { _ = file.Close() }()
	err := file.Exclusive(t.Context(), func(db *sql.DB) error {
		c := &callCosts{t: t, filled: func() {}}
		c.meter = &meter{db: db, inspect: func(query string, args []any) {
			before := pagesRead(t, db)
			if err := eachRow(db, query, args, func(tables.Scan) error { return nil }); err != nil {
				t.Error(err)
			}
			c.read += float64(pagesRead(t, db) - before)
		}}
		c.compareConversations(1.5)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
