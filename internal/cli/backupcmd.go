package cli

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/store/backup"
)

// dataDirFlag selects a data directory.
type dataDirFlag struct {
	configFlag
	DataDir string `placeholder:"DIR" help:"The data directory (default: .aether)."`
}

// directory returns the data directory with the files that a backup holds.
func (f *dataDirFlag) directory(p *program) backup.Directory {
	return backup.Directory{Path: (&keyFlags{DataDir: f.DataDir}).dataDir(p), Database: app.DevStateFile, Others: []string{app.DevKeyFile, devOperatorFile}, Files: app.DevFilesDir}
}

type backupCmd struct {
	File string `arg:"" help:"The file to create, such as aether.tar.gz."`
	dataDirFlag
}

// Help says what a backup holds.
func (*backupCmd) Help() string {
	return "The backup holds every message, task, file and setting that was confirmed before the command began. It also holds the signing key of gateway dev: " +
		"keep it secret. For data in PostgreSQL, in RabbitMQ or at files.url, follow docs/operate/backup.md.\n\n" +
		"The command needs room for a temporary copy of the data beside the archive. Run your own SQL queries on a restored " +
		"backup, because a reader of the live database makes aether.db-wal grow."
}

func (c *backupCmd) Run(p *program) error {
	if c.DataDir == "" && p.config.IsSet("rabbitmq.stream_url") {
		return usagef("this gateway keeps its data in PostgreSQL and RabbitMQ; follow docs/operate/backup.md")
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	dir := c.directory(p)
	size, err := dir.Save(ctx, input.Path(c.File))
	if err != nil {
		return err
	}
	advice := "the file holds the signing key, so keep it secret"
	record := app.ServedRecord(ctx, dir.Path)
	switch {
	case record.Store != "":
		advice = "keep it secret; the calls and conversations are in PostgreSQL, and need pg_dump"
	case record.Log != "":
		advice = "keep it secret, and save the configuration and its signing key separately"
	}
	_, err = fmt.Fprintf(p.stdout, "saved %s in %s (%d bytes); %s\n", dir.Path, c.File, size, advice)
	if c.DataDir == "" && record.Log == "" {
		fmt.Fprintln(p.stdout, "this is the data of gateway dev; for that of gateway serve, add --data-dir or --config")
	}
	return err
}

type restoreCmd struct {
	File string `arg:"" help:"A file that gateway backup wrote."`
	dataDirFlag
}

// Help says what a restore needs.
func (*restoreCmd) Help() string {
	return "The data directory must be missing or empty; the command never replaces data.\n\n" +
		"Run it as the gateway's system user, who must own the files."
}

func (c *restoreCmd) Run(p *program) error {
	ctx, cancel := p.untilSignal()
	defer cancel()
	dir := c.directory(p)
	taken, err := dir.Restore(ctx, input.Path(c.File))
	if err != nil {
		return err
	}
	start := "dev"
	if app.ServedRecord(ctx, dir.Path).Log != "" {
		start = "serve --config " + first(c.Config, "FILE")
	}
	_, err = fmt.Fprintf(p.stdout, "restored the state of %s in %s; start it with `%s %s --data-dir %s`\n", clock(taken.UnixMilli()), dir.Path, p.name(), start, dir.Path)
	return err
}
