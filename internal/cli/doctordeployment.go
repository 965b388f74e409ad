package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

const (
	// heartbeatTimeout is how long doctor waits for a gateway that is starting or stopping.
	heartbeatTimeout = 3 * time.Second
	heartbeatRetry   = 500 * time.Millisecond
)

// examined holds the results of the per-server checks that the deployment check needs.
type examined struct {
	// placement, retention, redis and files are set if those settings can be used.
	placement, retention, redis, files bool
	// blobs is the file store, if there is one.
	blobs blob.Store
	// noStreams is set if the broker has none of the streams.
	noStreams bool
	// roomForLog is the size that the disk allows an embedded log; nil if that is unknown.
	roomForLog *int64
}

// examineDeployment compares the configuration with the stored messages and the running gateways.
func examineDeployment(ctx context.Context, r *report, cfg *config.Config, x examined) {
	s, err := postgres.Open(ctx, cfg.Postgres.URL, app.PostgresOptions(cfg))
	if _, outdated := errors.AsType[*store.SchemaError](err); outdated || r.failed(err) {
		return
	}
	defer s.Close()
	d, err := s.Deployment(ctx)
	if r.failed(err) {
		return
	}
	examineStore(ctx, r, cfg, s, d.Placement, x)
	examineTriggers(ctx, r, cfg, s, d.Sharing)
	if x.noStreams && (d.Exclusive || len(d.Sharing) > 0) {
		r.add(levelProblem, "gateways run on this database, but this broker and virtual host have none of their streams",
			"use the rabbitmq.stream_url of the running gateways")
	}
	switch {
	case !x.redis:
	case cfg.Redis.URL == "" && len(d.Sharing) > 0:
		r.add(levelProblem, "the running gateways use Redis, so a gateway without it cannot start", "set the redis.url of the running gateways")
	case cfg.Redis.URL != "" && d.Exclusive:
		r.add(levelProblem, "a gateway without Redis, or a migration, has exclusive use of the database, so a gateway with Redis cannot start",
			"stop that gateway first, or wait for the migration")
	case len(d.Sharing) > 0:
		examineHeartbeats(ctx, r, cfg, s)
	}
}

// examineStore compares the configuration with a store of either engine, which has a placement unless it is unused.
func examineStore(ctx context.Context, r *report, cfg *config.Config, s store.Store, placement string, x examined) {
	if x.placement && placement != "" {
		err := app.AdoptPlacement(cfg, placement)
		if !r.failed(err) {
			r.ok("the placement is that of the stored messages")
		}
	}
	examineIsolation(ctx, r, cfg, s)
	examineBudgets(ctx, r, s)
	if x.retention {
		examineRetention(ctx, r, cfg, s)
	}
	if x.placement {
		examineStorage(ctx, r, cfg, s, x)
		examineLostMessages(ctx, r, s)
		examineLosses(ctx, r, cfg, s)
	}
	if x.files {
		examineStoredFiles(ctx, r, s, x.blobs)
	}
}

// examineIsolation names what several workspaces share without workspaces.isolate.
func examineIsolation(ctx context.Context, r *report, cfg *config.Config, s store.Store) {
	if cfg.Workspaces.Isolate {
		return
	}
	workspaces, err := s.Workspaces(ctx)
	if r.failed(err) || len(workspaces) < 2 {
		return
	}
	r.add(levelWarning, fmt.Sprintf("the %d workspaces share the key scopes user and global", len(workspaces)),
		"set workspaces.isolate to true, once your agents use the scopes user_workspace and workspace instead")
}

// examineTriggers compares the triggers of the configuration and of the running gateways, which have the given process ids.
func examineTriggers(ctx context.Context, r *report, cfg *config.Config, s store.Store, running []string) {
	const fix = "give all gateways the same triggers, and restart those that differ"
	for _, t := range cfg.Triggers {
		record, err := forward.ReadRecord(ctx, s, t.ID(), func(id string) bool { return slices.Contains(running, id) })
		if r.failed(err) {
			return
		}
		switch live := record.Live(); {
		case len(live) > 1:
			r.add(levelWarning, "trigger "+t.Name+": "+record.Disagreement(), fix)
		case len(live) == 1 && live[0].Declared.String() != t.Declaration().String():
			r.add(levelWarning, fmt.Sprintf("trigger %s: this configuration has %s, but the running gateways have %s", t.Name, t.Declaration(), live[0].Declared), fix)
		}
	}
}

// examineHeartbeats checks that every gateway on the database has a heartbeat in the configured Redis.
func examineHeartbeats(ctx context.Context, r *report, cfg *config.Config, s *postgres.Store) {
	o, err := app.RedisOptions(cfg, nil)
	if r.failed(err) {
		return
	}
	for end := time.Now().Add(heartbeatTimeout); ; {
		d, err := s.Deployment(ctx)
		if r.failed(err) {
			return
		}
		f, err := redis.Inspect(ctx, o)
		if r.failed(err) {
			return
		}
		running := len(d.Sharing)
		absent := len(slices.DeleteFunc(d.Sharing, func(id string) bool { return slices.Contains(f.Gateways, id) }))
		if absent == 0 {
			r.ok("the running gateways use this Redis")
			return
		}
		if time.Now().After(end) || !delay.Sleep(ctx, heartbeatRetry) {
			r.add(levelProblem, fmt.Sprintf("%d of %d running gateways have no heartbeat in this Redis; with separate leases, two sessions can hold one identity", absent, running),
				"give all gateways the same redis.url, including its database number; if they have it, their logs say what they are waiting for")
			return
		}
	}
}

// examineRetention reports what [app.settleRetention] would refuse or log. It stores nothing.
func examineRetention(ctx context.Context, r *report, cfg *config.Config, s store.Store) {
	remembered, err := app.FormerRetention(ctx, cfg, s)
	if r.failed(err) {
		return
	}
	former := *cfg
	for _, change := range former.ApplyRetention(remembered) {
		level := levelOK
		if change.KeepsMore {
			level = levelWarning
		}
		r.add(level, "at a start, "+app.DescribeRetention(cfg, change), "")
	}
}
