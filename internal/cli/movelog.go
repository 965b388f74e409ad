package cli

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"path/filepath"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

const (
	// listedLosses bounds the backlogs that a move prints.
	listedLosses = 50
	// logReadyTimeout is how long a move waits for the embedded log to accept a write.
	logReadyTimeout = 2 * time.Minute
)

// checkBroker refuses a RabbitMQ that rejects the login, or that has another deployment's messages.
func (m *move) checkBroker(ctx context.Context) error {
	if m.cfg.EmbeddedLog() {
		return nil
	}
	o, err := app.RabbitOptions(m.cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	facts, err := rabbitmq.Inspect(ctx, o)
	if err != nil {
		return err
	}
	if facts.Missing < len(o.Streams) {
		return errors.New("the virtual host at rabbitmq.stream_url already has the streams of a deployment: use an empty one, or delete those streams")
	}
	return nil
}

// checkLosses refuses a move to RabbitMQ that would leave files or messages behind.
func (m *move) checkLosses(ctx context.Context) error {
	if m.cfg.EmbeddedLog() || !m.dir.Record.Used() {
		return nil
	}
	files, err := m.opened.Store.Files(ctx, store.FileQuery{State: store.FileStored, Limit: 1})
	if err != nil {
		return err
	}
	if len(files) > 0 && m.cfg.Files.URL == "" {
		return fmt.Errorf("calls have files, and a gateway on RabbitMQ does not look for them in data_dir: set files.url to the absolute path of %s, "+
			"or to a copy that all gateways share", filepath.Join(m.dir.Path, app.DevFilesDir))
	}
	// Neither part gets a retention, so they delete nothing.
	placement, s := gateway.Placement(m.cfg), m.opened.Store
	driver, err := embedded.Open(m.dir.File, embedded.Options{Partitions: placement.Count(), Extra: 1})
	if err != nil {
		return err
	}
	r := router.New(router.Options{
		Driver: driver, Placement: placement, Store: s, Members: s, Workspaces: s, Topics: topology.NewTable(m.cfg.Topics), Logger: m.log,
		Keeping: keeper.Settings{Store: s, Forwarders: forward.Configured(m.cfg.Routes, m.cfg.Triggers, placement)},
	})
	lossless, err := m.listLosses(ctx, r)
	err = errors.Join(err, r.Close(ctx), driver.Close())
	if err != nil || lossless || m.discard {
		return err
	}
	return errors.New("nothing was moved, because RabbitMQ would not get these messages: start the gateway with its former configuration, " +
		"and let the receivers catch up; or give them up with --discard-messages")
}

// listLosses prints the backlogs of a log. Its dead letters are no loss, because it imports them into the store.
func (m *move) listLosses(ctx context.Context, r *router.Router) (lossless bool, err error) {
	select {
	case <-r.Ready():
	case <-time.After(logReadyTimeout):
		return false, fmt.Errorf("cannot read the log: %w", app.RouterNotReady(r))
	case <-ctx.Done():
		return false, ctx.Err()
	}
	// After a crash the stored index lacks the newest messages. The count needs them, and so do the gap notices.
	err = r.FlushIndex(ctx)
	if err != nil {
		return false, err
	}
	var backlogs, messages uint64
	add := func(reader string, count uint64) {
		backlogs++
		messages += count
		if backlogs <= listedLosses {
			fmt.Fprintf(m.p.stdout, "backlog of %s: %d\n", printable(reader), count)
		}
	}
	hasTrigger := map[string]bool{}
	for _, t := range m.cfg.Triggers {
		unread, begun, err := r.Inspector().Unread(ctx, &t)
		if err != nil {
			return false, err
		}
		hasTrigger[unread.Address] = hasTrigger[unread.Address] || begun
		if begun && (unread.Count > 0 || !unread.Exact) {
			add("the trigger "+t.Name, unread.Count)
		}
	}
	exact, err := r.Inspector().Survey(ctx, m.opened.Store, func(b inspect.Surveyed) {
		if onlyTriggers := b.NoEngine && hasTrigger[b.Address]; !onlyTriggers {
			add(b.Address, b.Count)
		}
	})
	if err != nil {
		return false, err
	}
	forwarded, err := m.listForwardedCopies(ctx)
	if err != nil {
		return false, err
	}
	err = r.DeadLetters().Import(ctx)
	if err != nil {
		return false, err
	}
	fmt.Fprintf(m.p.stdout, "pending messages: %d, addresses with a backlog: %d\n", messages, backlogs)
	return exact && backlogs == 0 && !forwarded, nil
}

// listForwardedCopies prints the routes and triggers that wait for copies in the store. The backlog index lacks those.
func (m *move) listForwardedCopies(ctx context.Context) (found bool, err error) {
	s := m.opened.Store
	all, err := s.Forwarders(ctx)
	if err != nil {
		return false, err
	}
	for _, f := range all {
		consumed, err := s.Consumed(ctx, f.Partition, []string{f.Key})
		if err != nil {
			return false, err
		}
		copies, err := s.ReadCopies(ctx, store.CopyRange{Partition: f.Partition, Address: f.Key, After: consumed[f.Key], Below: math.MaxInt64})
		if err != nil {
			return false, err
		}
		if len(copies) > 0 {
			found = true
			name := strings.TrimPrefix(f.Key, backlog.RouteKey(f.Partition, ""))
			fmt.Fprintf(m.p.stdout, "copied backlog of the route or trigger %s: at least %d\n", printable(name), len(copies))
		}
	}
	return found, nil
}

// replaceLog gives the store an empty log: RabbitMQ, or a directory in place of a lost one. The next gateway
// finds that the log was recreated, resets the positions and reports the gaps (delivery rule C2).
func (m *move) replaceLog(ctx context.Context) error {
	if m.cfg.EmbeddedLog() && m.dir.Record.Used() {
		return nil
	}
	copies, err := m.opened.Store.CopyBytes(ctx)
	if err != nil {
		return err
	}
	if copies > 0 && m.discard {
		fmt.Fprintf(m.p.stdout, "the database's copies of unread messages (%s) belong to the old log, and are discarded with it\n", byteSize(copies))
	}
	replacement := store.LogReplacement{}
	for partition := range gateway.Placement(m.cfg).Count() {
		err := m.opened.Store.ResetStored(ctx, partition)
		if err != nil {
			return err
		}
		mark, err := m.opened.Store.IndexMark(ctx, partition)
		if err != nil {
			return err
		}
		if mark.Generation > 0 && mark.Position >= 0 { // an empty index fits the new log, so its next reset is a real loss
			replacement[partition] = mark.Generation + 1
		}
	}
	err = app.WithPostgres(ctx, m.cfg, "record the replacement of the log", func(ctx context.Context, db *sql.DB) error {
		return binding.WriteReplacement(ctx, db, replacement)
	})
	if err != nil {
		return err
	}
	if m.cfg.EmbeddedLog() {
		return app.Pair(ctx, m.cfg, m.log, m.dir)
	}
	err = app.WriteRecord(ctx, m.cfg, binding.Record{Store: m.db.Store})
	if err == nil && m.dir.Record.Used() {
		fmt.Fprintf(m.p.stdout, "%s still has the old messages, which no longer expire; delete that file when the gateways work\n", m.dir.Database())
	}
	return err
}
