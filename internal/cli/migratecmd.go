package cli

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

type migrateCmd struct {
	Up       migrateUpCmd       `cmd:"" help:"Apply all pending migrations. Gateways of the previous release keep serving."`
	Finalize migrateFinalizeCmd `cmd:"" help:"Finish an upgrade, once no older gateway runs. Afterwards the previous release cannot start on this database."`
	Down     migrateDownCmd     `cmd:"" help:"Roll back the latest migration, while no gateway runs. This deletes data that the older schema cannot hold, but refuses to lose a dead letter."`
	Status   migrateStatusCmd   `cmd:"" help:"List the migrations and their status."`
}

// databaseFlags select the database.
type databaseFlags struct {
	Config string `placeholder:"FILE" help:"A YAML file; the environment (AETHER_POSTGRES_URL) overrides it."`
}

// url returns the database's URL. A migration needs no other valid setting.
func (f *databaseFlags) url(p *program) (string, error) {
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: f.Config, Environ: p.environ})
	var problems, about config.Problems
	if err != nil && !errors.As(err, &problems) {
		return "", err
	}
	for _, problem := range problems {
		if strings.HasPrefix(problem.Key, "postgres.") || problem.Key == "" {
			about = append(about, problem)
		}
	}
	if len(about) > 0 {
		return "", about
	}
	if cfg.EmbeddedStore() {
		return "", errors.New("postgres.url is not set: this command is for PostgreSQL, and a gateway migrates its data directory when it starts")
	}
	return app.SessionURL(cfg), nil
}

func (f *databaseFlags) with(p *program, fn func(ctx context.Context, url string, db *sql.DB) error) error {
	url, err := f.url(p)
	if err != nil {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	err = postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error { return fn(ctx, url, db) })
	if inner, ok := errors.AsType[*postgres.Error](errors.Unwrap(err)); ok {
		return inner // It already names the operation.
	}
	return err
}

type migrateUpCmd struct{ databaseFlags }

func (c *migrateUpCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, url string, db *sql.DB) error {
		before, err := applied(ctx, db)
		if err != nil {
			return err
		}
		if err := postgres.Migrate(ctx, url, app.NewLogger(p.stderr, "info", "text")); err != nil {
			return err
		}
		after, err := applied(ctx, db)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(p.stdout, "%d migrations applied, schema version %d\n", after.count-before.count, after.version)
		if !after.final {
			fmt.Fprintln(p.stderr, "The previous release can still use this database. When you no longer need a rollback, run `gateway migrate finalize`.")
		}
		return err
	})
}

type migrateFinalizeCmd struct{ databaseFlags }

func (c *migrateFinalizeCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, url string, db *sql.DB) error {
		if err := postgres.Finalize(ctx, url, app.NewLogger(p.stderr, "info", "text")); err != nil {
			return err
		}
		after, err := applied(ctx, db)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(p.stdout, "schema version %d is final\n", after.version)
		return err
	})
}

type migrateDownCmd struct {
	databaseFlags
	To  *int64 `placeholder:"VERSION" help:"Roll back all migrations above this schema version."`
	Yes bool   `help:"Confirm the rollback of several migrations. Without it, the command asks on a terminal, and fails elsewhere."`
}

func (c *migrateDownCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, url string, db *sql.DB) error {
		before, err := applied(ctx, db)
		if err != nil {
			return err
		}
		version := before.version - 1
		if c.To != nil {
			version = *c.To
		}
		if version < migrate.Baseline {
			return migrate.ErrBelowBaseline
		}
		if version > before.version {
			return fmt.Errorf("--to must not exceed %d, the current schema version", before.version)
		}
		question := fmt.Sprintf("Roll back %d migrations, from version %d to %d, and delete the data that needs them?", before.version-version, before.version, version)
		confirmed := c.Yes || before.version-version <= 1 || p.confirm(ctx, question)
		if !confirmed {
			return errors.New("no migration was rolled back")
		}
		now, err := applied(ctx, db)
		if err != nil {
			return err
		}
		if now.version != before.version {
			return fmt.Errorf("no migration was rolled back, because the schema has version %d by now", now.version)
		}
		if err := postgres.Revert(ctx, url, version, app.NewLogger(p.stderr, "info", "text")); err != nil {
			return err
		}
		after, err := applied(ctx, db)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(p.stdout, "schema version %d\n", after.version)
		return err
	})
}

type schema struct {
	count   int
	version int64
	final   bool
}

func applied(ctx context.Context, db *sql.DB) (schema, error) {
	list, err := migrate.Status(ctx, migrate.Postgres, db)
	var s schema
	for _, m := range list {
		if !m.AppliedAt.IsZero() {
			s = schema{count: s.count + 1, version: m.Version, final: m.Final}
		}
	}
	return s, err
}

type migrateStatusCmd struct {
	databaseFlags
	Output string `default:"table" enum:"table,json" help:"Output format: table or json."`
}

func (c *migrateStatusCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, _ string, db *sql.DB) error {
		list, err := migrate.Status(ctx, migrate.Postgres, db)
		if err != nil {
			return err
		}
		if c.Output == "json" {
			type row struct {
				Version   int64   `json:"version"`
				Name      string  `json:"name"`
				AppliedAt *string `json:"applied_at"`
				Additive  bool    `json:"additive"`
				Final     bool    `json:"final"`
			}
			rows := make([]row, len(list))
			for i, m := range list {
				rows[i] = row{Version: m.Version, Name: m.Name, Additive: m.Additive(), Final: m.Final}
				if !m.AppliedAt.IsZero() {
					at := m.AppliedAt.UTC().Format(time.RFC3339)
					rows[i].AppliedAt = &at
				}
			}
			return json.NewEncoder(p.stdout).Encode(rows)
		}
		for _, m := range list {
			at := "not applied"
			if !m.AppliedAt.IsZero() {
				at = m.AppliedAt.UTC().Format(time.RFC3339)
			}
			note := ""
			if m.Additive() && !m.Final {
				note = "  (additive, not final)"
			}
			if _, err := fmt.Fprintf(p.stdout, "%4d  %-20s  %s%s\n", m.Version, at, m.Name, note); err != nil {
				return err
			}
		}
		return nil
	})
}
