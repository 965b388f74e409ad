package cli

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/transfer"
)

type moveCmd struct {
	Config          string `placeholder:"FILE" help:"The gateway's YAML file, with the URLs of the new servers; the environment overrides it."`
	DataDir         string `placeholder:"DIR" help:"The data directory (default: data_dir of the configuration)."`
	DiscardMessages bool   `help:"Give up the pending messages: for a move to RabbitMQ, or after the loss of the data directory. Calls, conversations and dead letters stay."`
}

// Help says what a move does.
func (*moveCmd) Help() string {
	return "Stop the gateway and make a backup first. With postgres.url, the command copies the store into that empty database, verifies it, " +
		"and removes it from the data directory. With rabbitmq.stream_url, it also replaces the log with empty streams. " +
		"Files stay in place. Repeat the command after an interruption.\n\n" +
		"The command needs free disk space of twice the messages' size. To estimate the downtime, restore a backup into a spare " +
		"directory, and move that to a spare database with --data-dir. After --discard-messages, an old data directory no " +
		"longer works with the database."
}

func (c *moveCmd) Run(p *program) error {
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: c.Config, Environ: p.environ, Flags: dataDirSetting(c.DataDir)})
	if err = app.WithURLProblems(cfg, app.WithCredentialProblems(cfg, err)); err != nil {
		return err
	}
	if cfg.EmbeddedStore() {
		return errors.New("the configuration names no destination: set postgres.url to an empty database")
	}
	if err := c.checkSource(cfg.DataDir); err != nil {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	m := &move{p: p, cfg: cfg, log: app.NewLogger(p.stderr, "warn", "text"), discard: c.DiscardMessages}
	err = m.run(ctx)
	err = errors.Join(err, m.opened.Close())
	if err != nil && ctx.Err() != nil {
		return errors.New("the move was interrupted, and has lost nothing: leave the database as it is, and repeat the command")
	}
	if err != nil {
		return err
	}
	for _, path := range app.DatabaseCopies(cfg.DataDir) {
		fmt.Fprintf(p.stdout, "%s is a copy from before a migration, which no erasure reaches; delete it when you no longer need it\n", path)
	}
	log := "RabbitMQ"
	if cfg.EmbeddedLog() {
		log = cfg.DataDir
	}
	_, err = fmt.Fprintf(p.stdout, "the store is in PostgreSQL, and the log in %s; start `%s serve` with this configuration, and make a new backup\n", log, p.name())
	return err
}

// checkSource rejects the configuration in a copy of the directory of `gateway init`, which still names the original's data.
func (c *moveCmd) checkSource(configured string) error {
	beside := filepath.Join(filepath.Dir(input.Path(c.Config)), "data")
	other, _ := os.Stat(filepath.Join(beside, app.DevStateFile))
	source, _ := os.Stat(filepath.Join(configured, app.DevStateFile))
	if c.DataDir == "" && other != nil && !os.SameFile(source, other) {
		return usagef("data_dir is %s, but %s has a database too; name the one to move with --data-dir", configured, beside)
	}
	return nil
}

// move is one run of gateway move. It derives its steps from the two records, so a further run continues it.
type move struct {
	p       *program
	cfg     *config.Config
	log     *slog.Logger
	discard bool

	opened app.Backend
	dir    *app.DataDirectory
	// db is the record in PostgreSQL.
	db binding.Record
}

func (m *move) run(ctx context.Context) (err error) {
	m.dir, err = app.LockDirectory(ctx, m.cfg.DataDir)
	if err != nil {
		return err
	}
	m.opened.Closers = append(m.opened.Closers, m.dir.Close)
	m.db, err = app.ReadRecord(ctx, m.cfg)
	if err != nil {
		return err
	}
	if m.finished() {
		fmt.Fprintln(m.p.stdout, "nothing is left to move")
		return nil
	}
	steps := []func(context.Context) error{m.checkRecords, m.checkBroker}
	if m.dir.Record.HoldsStore() {
		steps = append(steps, m.checkEmpty, m.openSource, m.checkLosses, m.createTables, m.lockDestination, m.copyStore)
	} else {
		steps = append(steps, m.lockDestination, m.checkLosses)
	}
	for _, step := range append(steps, m.removeSource, m.replaceLog) {
		err = step(ctx)
		if err != nil {
			return err
		}
	}
	return nil
}

// finished reports whether the data already is where the configuration says.
func (m *move) finished() bool {
	dir := m.dir.Record
	if m.cfg.EmbeddedLog() {
		return dir.Pairs(m.db) && !dir.Moving && !m.db.Moving
	}
	return m.db.Store != "" && m.db.Log == "" && (!dir.Used() || dir.Store == m.db.Store)
}

// checkRecords refuses a directory and a database that no move may combine.
func (m *move) checkRecords(context.Context) (err error) {
	switch dir, db := m.dir.Record, m.db; {
	case !dir.Used() && !db.Used():
		err = fmt.Errorf("data_dir (%s) has no data to move: correct it, or begin a new deployment with `gateway serve --migrate`", cmp.Or(m.dir.Path, "not set"))
	case db.Used() && db.Log == "":
		err = errors.New("the database at postgres.url belongs to a deployment on RabbitMQ: a move needs an empty database, and none leads back from RabbitMQ")
	case dir.HoldsStore() && (!db.Used() || db.Moving && db.Log == dir.Log): // a first or a repeated copy
	case !dir.Used() && m.discard: // the directory is lost
	default:
		err = app.CheckPair(m.dir.Path, dir, db)
	}
	if err != nil {
		return err
	}
	return app.AdoptPlacement(m.cfg, cmp.Or(m.db.Placement, m.dir.Record.Placement))
}

// checkEmpty refuses the database of another application or of a newer release.
func (m *move) checkEmpty(ctx context.Context) error {
	latest, err := migrate.Latest(migrate.Postgres)
	if err != nil {
		return err
	}
	if m.db.Schema > latest {
		return &store.SchemaError{Have: m.db.Schema, Want: latest}
	}
	return app.WithPostgres(ctx, m.cfg, "move", func(ctx context.Context, db *sql.DB) error {
		tables, err := transfer.ForeignTables(ctx, db)
		if len(tables) > 0 {
			return fmt.Errorf("%w: it has the table %q; give the gateway a database or a schema of its own", transfer.ErrNotEmpty, tables[0])
		}
		return err
	})
}

func (m *move) openSource(ctx context.Context) error {
	return m.opened.OpenSQLite(ctx, m.cfg, m.log, m.dir)
}

// createTables also finalises them, because the store in SQLite is final, and may use every feature.
func (m *move) createTables(ctx context.Context) error {
	fmt.Fprintln(m.p.stderr, "creating the tables in PostgreSQL")
	err := postgres.Migrate(ctx, app.SessionURL(m.cfg), m.log)
	if err != nil {
		return err
	}
	return postgres.Finalize(ctx, app.SessionURL(m.cfg), m.log)
}

// lockDestination opens the store in PostgreSQL, and keeps gateways and other moves off it.
func (m *move) lockDestination(ctx context.Context) error {
	s, err := postgres.Open(ctx, m.cfg.Postgres.URL, app.PostgresOptions(m.cfg))
	if err != nil {
		return err
	}
	m.opened.Store = s
	m.opened.Closers = append(m.opened.Closers, s.Close)
	const shared = false
	err = m.opened.Lock(ctx, m.log, s, shared)
	if err != nil {
		return err
	}
	m.db, err = app.ReadRecord(ctx, m.cfg) // it may have changed before the lock
	if err != nil {
		return err
	}
	return m.checkRecords(ctx)
}

// copyStore copies the store, and then hands it over with one write to the directory. Until that write, the
// directory can serve and the copy cannot. Each copy has a new id, so an abandoned one never pairs with the directory.
func (m *move) copyStore(ctx context.Context) error {
	m.db = binding.Record{Log: m.dir.Record.Log, Store: rand.Text(), Moving: true}
	progress := func(table, state string) { fmt.Fprintf(m.p.stderr, "%s: %s\n", table, state) }
	err := app.WithPostgres(ctx, m.cfg, "move", func(ctx context.Context, db *sql.DB) error {
		return transfer.Copy(ctx, m.dir.File.Read(), db, m.db, progress)
	})
	if err != nil {
		return fmt.Errorf("%w; all data is still in %s", err, m.dir.Path)
	}
	m.dir.Record = m.db
	return m.dir.SaveRecord(ctx)
}

// removeSource protects the copy from being replaced, and only then deletes its source.
func (m *move) removeSource(ctx context.Context) error {
	if !m.dir.Record.Pairs(m.db) {
		return nil // the directory is lost
	}
	err := app.WithPostgres(ctx, m.cfg, "move", func(ctx context.Context, db *sql.DB) error {
		// A failover to a lagging standby can have lost the copy since its commit.
		stored, err := binding.Read(ctx, migrate.Postgres, db)
		if err != nil {
			return err
		}
		if !stored.Pairs(m.dir.Record) {
			return errors.New("the database has lost the copy: restore the backup of the data directory, and move it again")
		}
		stored.Moving = false
		return binding.Write(ctx, db, stored)
	})
	if err != nil || !m.dir.Record.Moving {
		return err
	}
	fmt.Fprintf(m.p.stderr, "PostgreSQL has all data now; removing the store from %s\n", m.dir.Database())
	err = transfer.Remove(ctx, m.dir.File)
	if err != nil {
		return fmt.Errorf("PostgreSQL has all data, but %s still has some too: %w; then repeat the command", m.dir.Database(), err)
	}
	m.dir.Record.Moving = false
	return m.dir.SaveRecord(ctx)
}
