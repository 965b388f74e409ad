package cli

import (
	"context"
	"fmt"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type poolsCmd struct {
	List   poolsListCmd   `cmd:"" help:"List worker pools with their workers, backlog, calls and tasks."`
	Delete poolsDeleteCmd `cmd:"" help:"Drop a pool's pending jobs and end its durability."`
}

type poolsListCmd struct {
	Prefix string `arg:"" optional:"" help:"Only pools whose address begins with this, such as tb::w:: (default: all)."`
	limitFlag
	outputFlag
	adminFlags
}

func (c *poolsListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		all, err := gather(ctx, o, o.ListPools, &adminv1.ListPoolsRequest{Prefix: c.Prefix}, c.Limit, (*adminv1.ListPoolsResponse).GetPools)
		if err != nil {
			return err
		}
		columns := []string{"POOL", "DURABLE", "WORKERS", "IN FLIGHT", "RETRYING", "BACKLOG", "QUEUED CALLS", "RUNNING CALLS", "QUEUED TASKS", "RUNNING TASKS"}
		return table(p, c.Output, all, columns, func(pool *adminv1.Pool) []string {
			number := func(n int64) string { return strconv.FormatInt(n, 10) }
			durable, backlog := "no", number(pool.GetBacklog())
			if pool.GetDurable() {
				durable = "yes"
			}
			if !pool.GetBacklogExact() {
				backlog += "+"
			}
			return []string{
				pool.GetAddress(), durable, number(pool.GetWorkers()), number(pool.GetInFlight()), number(pool.GetRetrying()), backlog,
				number(pool.GetQueuedCalls()), number(pool.GetRunningCalls()), number(pool.GetQueuedTasks()), number(pool.GetRunningTasks()),
			}
		})
	})
}

type poolsDeleteCmd struct {
	Address string `arg:"" help:"The pool: tb::WORKSPACE::IMPLEMENTATION."`
	outputFlag
	adminFlags
}

func (c *poolsDeleteCmd) Run(p *program) error {
	if _, err := address.Parse(c.Address); err != nil {
		return usagef("%v", err)
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		deleted, err := once(ctx, o, o.DeletePool, &adminv1.DeletePoolRequest{Address: c.Address})
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.DeletePoolResponse{deleted}, nil, nil)
		}
		_, err = fmt.Fprintf(p.stdout, "deleted the pool %s: its backlog and retries are dropped, and it keeps no job until a worker connects\n", printable(deleted.GetAddress()))
		return err
	})
}
