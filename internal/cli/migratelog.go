package cli

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"math"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

// logConfig returns the settings of the log that belongs to a database. Other settings may be invalid.
func (f *databaseFlags) logConfig(p *program, record binding.Record) (*config.Config, error) {
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: f.Config, Environ: p.environ})
	if _, onlyProblems := errors.AsType[config.Problems](err); err != nil && !onlyProblems {
		return nil, err
	}
	return cfg, app.AdoptPlacement(cfg, record.Placement)
}

// printLogSize prints the disk space that messages can take, now that the quota no longer bounds the log.
func (f *databaseFlags) printLogSize(ctx context.Context, p *program, url string, db *sql.DB) error {
	record, err := binding.Read(ctx, migrate.Postgres, db)
	if err != nil {
		return err
	}
	cfg, err := f.logConfig(p, record)
	if err != nil {
		return err
	}
	s, err := postgres.Open(ctx, url, postgres.Options{})
	if err != nil {
		return err
	}
	defer s.Close()
	remembered, err := s.RememberedRetention(ctx)
	if err != nil {
		return err
	}
	app.AdoptRetention(cfg, remembered)
	copies, err := s.CopyBytes(ctx)
	if err != nil {
		return err
	}
	ofLog, ofCopies := describeLogSize(cfg, copies)
	_, err = fmt.Fprintf(p.stdout, "with this configuration, %s\n%s\n", ofLog, ofCopies)
	return err
}

// checkNoSoleCopies refuses a rollback that would delete the only copy of a message.
func (f *databaseFlags) checkNoSoleCopies(ctx context.Context, p *program, db *sql.DB, record binding.Record) error {
	cfg, unreadable := f.logConfig(p, record)
	asked := false
	found, err := postgres.FindSoleCopies(ctx, db, func(partition int) (first int64) {
		asked = true
		if unreadable == nil {
			first, unreadable = firstPosition(ctx, cfg, record, partition)
		}
		return first
	})
	switch {
	case err != nil:
		return err
	case found.Messages > 0:
		return fmt.Errorf("no migration was rolled back, because releases before 0.9.0 would lose the unread messages that exist only as copies in the database "+
			"(%d, for example for %s): while a gateway runs, let the receivers catch up or run `gateway backlog purge`, and wait a minute before you stop it",
			found.Messages, printable(found.Example))
	case asked && unreadable != nil:
		return fmt.Errorf("no migration was rolled back, because the database has copies of unread messages, and the command cannot check that the log "+
			"still has them: %w; run it with the gateways' configuration, or let the receivers catch up first", unreadable)
	}
	return nil
}

// firstPosition returns the position before which a partition has no messages.
func firstPosition(ctx context.Context, cfg *config.Config, record binding.Record, partition int) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, scanTimeout)
	defer cancel()
	read := firstInBroker
	if record.Log != "" {
		read = firstInDirectory
	}
	err := app.CheckBinding(cfg, app.ServedRecord(ctx, cfg.DataDir), record)
	if err != nil {
		return 0, err
	}
	e, err := read(ctx, cfg, partition)
	switch {
	case err != nil:
		return 0, err
	case e.Data == nil:
		return math.MaxInt64, nil
	}
	return int64(streams.At(e.Offset, 0)), nil
}

func firstInDirectory(ctx context.Context, cfg *config.Config, partition int) (streams.Entry, error) {
	dir, err := app.ReadDirectory(ctx, cfg.DataDir)
	if err != nil {
		return streams.Entry{}, err
	}
	defer dir.Close() //nolint:errcheck // it has only read
	if dir.File == nil {
		return streams.Entry{}, fmt.Errorf("%s does not exist", dir.Database())
	}
	return embedded.ReadFirst(ctx, dir.File, partition)
}

func firstInBroker(ctx context.Context, cfg *config.Config, partition int) (streams.Entry, error) {
	o, err := app.RabbitOptions(cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		return streams.Entry{}, err
	}
	return rabbitmq.ReadFirst(ctx, o, partition)
}
