package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellJobs    = "jobs"
	cellJobs100 = "jobs-100"

	// jobsFor is a multiple of the intervals of a pool's poll and of the backlog index.
	jobsFor     = 10 * time.Second
	jobsIdleFor = 4 * time.Second
	jobsSender  = "sender"
)

var jobsNames = []string{cellJobs, cellJobs100}

const aboutJobs = "One sender sends jobs of 1 KiB at a fixed rate to each pool in turn, and each pool has one worker that acks at once. " +
	"JetStream has one work queue, with a consumer for each pool; it does not sync, and PostgreSQL does. " +
	"Figures are for one job. \"Beyond idle\" excludes what the servers do without any client. The ratio is the gateway's figure divided by JetStream's."

// quietPools is the workload of pools whose jobs arrive one at a time, so that none shares a round.
type quietPools struct {
	name             string
	pools, perSecond int
	statements       float64 // the target for a job
}

var jobsWorkloads = []quietPools{{cellJobs, 1, 10, 3}, {cellJobs100, 100, 100, 3.5}}

func jobsCells(o options) (cells []cell) {
	for _, w := range jobsWorkloads {
		w.pools = shrunk(w.pools, o.shrink)
		cells = append(cells, isolated(cell{
			Name: w.name, Title: fmt.Sprintf("%d jobs a second, pools: %d", w.perSecond, w.pools), Systems: []string{nameJetStream, nameRabbitMQ},
			Shrunk: o.shrink > 1, rounds: 1, takes: 2*deployTime + (idleSettling+jobsIdleFor+jobsFor)/time.Duration(o.shrink),
		}, w.measure))
	}
	return cells
}

func (w quietPools) measure(ctx context.Context, d *deployment) (outcome, error) {
	cost, err := newCostMeter(ctx, d)
	if err != nil {
		return outcome{}, err
	}
	sdk := d.sdk
	if js, ok := sdk.(*jetStream); ok {
		err = js.makeWorkQueue(ctx)
	} else {
		sdk = aetherPools{aether: sdk.(aether), keyFile: d.key, database: cost.meters.database}
	}
	if err != nil {
		return outcome{}, err
	}
	time.Sleep(idleSettling / time.Duration(d.options.shrink))
	idle, err := cost.measure(ctx, w.name+"-idle", 1, func() error {
		time.Sleep(jobsIdleFor / time.Duration(d.options.shrink))
		return nil
	})
	if err != nil {
		return outcome{}, err
	}
	return runTeam(ctx, sdk, 1<<10, func(t *team) (outcome, error) {
		sender, workers := newMember(jobsSender), membersNamed("pool", w.pools)
		if err := t.join(append([]*member{sender}, workers...)...); err != nil {
			return outcome{}, err
		}
		send := func(n int) error {
			err := atRate(w.perSecond, n, func(i int) error {
				to := workers[i%w.pools]
				return sender.agent.send(ctx, to.name, t.payloadFor(to, nil))
			})
			if err != nil {
				return err
			}
			return t.awaitAll(workers...)
		}
		if err := send(shrunk(w.perSecond, d.options.shrink)); err != nil { // the first second fills the caches
			return outcome{}, err
		}
		n := shrunk(w.perSecond*int(jobsFor.Seconds()), d.options.shrink)
		o, err := cost.measure(ctx, w.name, n, func() error { return send(n) })
		o.Phases = map[string]outcome{growthIdle: idle}
		return o, err
	})
}

// makeWorkQueue replaces the empty stream with one that deletes each acknowledged message.
func (j *jetStream) makeWorkQueue(ctx context.Context) error {
	js, err := j.dial()
	if err != nil {
		return err
	}
	defer js.Conn().Close()
	if err := js.DeleteStream(ctx, jetStreamName); err != nil {
		return err
	}
	_, err = js.CreateStream(ctx, jetstream.StreamConfig{
		Name: jetStreamName, Subjects: []string{jetStreamPrefix + "*"}, Storage: jetstream.FileStorage, Retention: jetstream.WorkQueuePolicy,
	})
	return err
}

// aetherPools is a gateway on which each name but [jobsSender] is a pool with one worker.
type aetherPools struct {
	aether
	keyFile  string
	database *pgx.Conn
}

func (a aetherPools) connect(ctx context.Context, name string, handle func([]byte)) (agent, error) {
	if name == jobsSender {
		c, err := a.dial(ctx, name, nil)
		return poolSender{aetherAgent{c}}, err
	}
	keys, err := auth.LoadKeyFiles(a.keyFile)
	if err != nil {
		return nil, err
	}
	token, err := auth.Mint(keys.First(), auth.Claims{Kind: auth.KindTask, Workspaces: []string{workspace}, Impl: name, ExpiresAt: time.Now().Add(tokenLife)})
	if err != nil {
		return nil, err
	}
	c, err := client.Connect(ctx, client.Options{
		Addr: a.addr, Token: token, Identity: client.Task(workspace, name),
		Handler: func(_ context.Context, job *client.Message) error {
			handle(job.Payload)
			return nil
		},
	})
	return aetherAgent{c}, err
}

// audit looks for retries, which the unacknowledged jobs of a closed worker become.
func (a aetherPools) audit(ctx context.Context, _ []string) error {
	var left bool
	err := a.database.QueryRow(ctx, "select exists (select from retries)").Scan(&left)
	if left {
		return errUnacknowledged
	}
	return err
}

// poolSender sends to pools, one job at a time.
type poolSender struct{ aetherAgent }

func (s poolSender) send(ctx context.Context, to string, payload []byte) error {
	return storedOnce(s.client.Send(ctx, "tb::"+workspace+"::"+to, payload))
}

func (poolSender) sendAsync(context.Context, string, []byte) (func() error, error) {
	return nil, errors.ErrUnsupported
}

var (
	jobStatements = headline{"SQL statements beyond idle", "", func(o *outcome) float64 {
		idle := o.Phases[growthIdle]
		return growthStatements.of(o, &idle)
	}}
	jobCPU = headline{"CPU of all servers beyond idle", "µs", func(o *outcome) float64 {
		idle := o.Phases[growthIdle]
		background := serversCPU(&idle) * ratio(o.Elapsed.Seconds(), idle.Elapsed.Seconds())
		return serversCPU(o) - ratio(background, float64(o.Messages))
	}}
)

// quietJobs returns the figures of the cells.
func (r *report) quietJobs() (rows []row) {
	for _, w := range jobsWorkloads {
		rows = append(rows, r.costRow(w.name, jobStatements, noMore(w.statements)), r.costRow(w.name, jobCPU, atMost(2)))
		rows = append(rows, r.cpuRows(w.name, goal{})...)
	}
	return rows
}
