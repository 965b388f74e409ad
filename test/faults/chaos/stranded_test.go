//go:build integration

package chaos

import (
	"context"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/test/faults/chaos/check"
)

// sweepLimit is how long the gateways may take to notice a dead holder.
const sweepLimit = 30 * time.Second

// findStranded records the tasks in the store that stay stranded for sweepLimit. It stops an
// embedded gateway, which locks its store.
func (o *office) findStranded(d *deployment) {
	tb := d.tb
	tb.Helper()
	ctx := tb.Context()
	var stranded []machinetest.Stranded
	if d.database == nil {
		d.nodes[0].end(syscall.SIGTERM, 30*time.Second)
		file := check1[*sqlitefile.File](tb)(sqlitefile.Open(filepath.Join(d.nodes[0].data, "aether.db")))
		defer file.Close()
		rows := check1[*sqlite.Store](tb)(sqlite.Open(ctx, file, sqlite.Options{}))
		defer rows.Close()
		stranded = check1[[]machinetest.Stranded](tb)(machinetest.FindStranded(ctx, rows, func(store.Task) bool { return false }))
	} else {
		rows := check1[*postgres.Store](tb)(postgres.Open(ctx, d.database.URL(), postgres.Options{}))
		defer rows.Close()
		find := func() []machinetest.Stranded {
			live := check1[map[string]bool](tb)(o.sessions())
			return check1[[]machinetest.Stranded](tb)(machinetest.FindStranded(ctx, rows, func(t store.Task) bool { return live[t.HolderSession] }))
		}
		stranded = find()
		for deadline := time.Now().Add(sweepLimit); len(stranded) > 0 && time.Now().Before(deadline) && wait(ctx, time.Second); {
			now := find()
			stranded = slices.DeleteFunc(stranded, func(s machinetest.Stranded) bool {
				return !slices.ContainsFunc(now, func(n machinetest.Stranded) bool { return n.Task.ID == s.Task.ID })
			})
		}
	}
	for _, s := range stranded {
		d.rec.note(check.Event{Kind: check.Stuck, Task: s.Task.ID, Text: s.String()})
	}
}

// sessions returns the ids of the live sessions of all gateways.
func (o *office) sessions() (map[string]bool, error) {
	live := map[string]bool{}
	err := o.ask(func(ctx context.Context, a adminv1.AdminClient) error {
		for page := ""; ; {
			list, err := a.ListSessions(ctx, &adminv1.ListSessionsRequest{PageToken: page})
			if err != nil {
				return err
			}
			for _, s := range list.GetSessions() {
				live[s.GetSessionId()] = true
			}
			if page = list.GetNextPageToken(); page == "" {
				return nil
			}
		}
	})
	return live, err
}
