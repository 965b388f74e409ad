package main

import (
	"context"
	"errors"
	"slices"
)

// serverRoles are the processes of `serve`. JetStream has only the first.
var serverRoles = []string{"server", roleBroker, roleDatabase, roleRedis}

// costMeter measures what some work costs the servers of `serve` or of JetStream.
type costMeter struct {
	d      *deployment
	meters *meters   // nil for JetStream
	fixed  []process // those that never restart
}

// newCostMeter restarts a gateway, so no client may be connected.
func newCostMeter(ctx context.Context, d *deployment) (*costMeter, error) {
	if d.services == nil {
		return &costMeter{d: d, fixed: []process{clients}}, nil
	}
	redis, err := d.redisProcess(ctx)
	if err != nil {
		return nil, err
	}
	meters, err := d.meter(ctx)
	return &costMeter{d: d, meters: meters, fixed: append(d.brokerProcesses(), redis, clients)}, err
}

func (c *costMeter) processes() []process {
	list := slices.Concat(c.fixed, c.d.databaseProcesses())
	for _, server := range c.d.children {
		list = append(list, process{"server", func() int { return server.pid }})
	}
	return list
}

func (c *costMeter) traffic(ctx context.Context) (serverTraffic, error) {
	if c.meters == nil {
		return serverTraffic{}, nil
	}
	return c.meters.read(ctx)
}

// measure returns the cost of work, which handles a number of messages. name is that of its profiles.
func (c *costMeter) measure(ctx context.Context, name string, messages int, work func() error) (o outcome, err error) {
	before, err := c.traffic(ctx)
	if err != nil {
		return o, err
	}
	_, workErr := c.d.stopwatch(ctx, c.d.system, name)(func() (err error) {
		used := usageOf(c.processes())
		o.Took, err = wallClock(work)
		o.CPU = used.since(c.processes())
		return err
	})
	after, err := c.traffic(ctx)
	o.Messages, o.Elapsed, o.Traffic = uint64(messages), o.Took, after.since(before)
	return o, errors.Join(workErr, err)
}

// serversCPU is the CPU time of all servers for a message, in µs.
func serversCPU(o *outcome) (sum float64) {
	for _, role := range serverRoles {
		sum += perMessage(role)(o)
	}
	return sum
}

// costRow returns a figure of `serve`, beside JetStream's if that has one.
func (r *report) costRow(cell string, h headline, target goal) row {
	w := compare("`"+cell+"`: "+h.name, h.unit, r.rounds(cell, nameRabbitMQ, h.of), "JetStream", r.rounds(cell, nameJetStream, h.of))
	if w.Base == 0 {
		w.Against = ""
	}
	w.Target = r.cell(cell).judged(target)
	return w
}

// cpuRows returns the CPU time of all servers for a message, and then that of each process.
func (r *report) cpuRows(cell string, target goal) []row {
	rows := []row{r.costRow(cell, headline{"CPU of all servers", "µs", serversCPU}, target)}
	for _, role := range append(slices.Clone(serverRoles), clients.role) {
		rows = append(rows, r.costRow(cell, headline{"CPU, " + role, "µs", perMessage(role)}, goal{}))
	}
	return rows
}
