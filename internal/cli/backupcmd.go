package cli

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/store/backup"
)

// dataDirFlag selects the data directory of dev.
type dataDirFlag struct {
	DataDir string `placeholder:"DIR" help:"The data directory of gateway dev (default: .aether)."`
}

// directory returns the data directory with the files that a backup holds.
func (f *dataDirFlag) directory(p *program) backup.Directory {
	return backup.Directory{Path: (&keyFlags{DataDir: f.DataDir}).dataDir(p), Database: devStateFile, Others: []string{devKeyFile, devOperatorFile}, Files: devFilesDir}
}

type backupCmd struct {
	File string `arg:"" help:"The file to create, such as aether.tar.gz."`
	dataDirFlag
}

// Help says what a backup holds.
func (*backupCmd) Help() string {
	return "The backup holds every message, task, file and setting that was confirmed before the command began. It also holds the signing key: " +
		"keep it secret. For gateway serve, follow docs/operate/backup.md."
}

func (c *backupCmd) Run(p *program) error {
	ctx, cancel := p.untilSignal()
	defer cancel()
	dir := c.directory(p)
	size, err := dir.Save(ctx, input.Path(c.File))
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(p.stdout, "saved %s in %s (%d bytes); the file holds the signing key, so keep it secret\n", dir.Path, c.File, size)
	return err
}

type restoreCmd struct {
	File string `arg:"" help:"A file that gateway backup wrote."`
	dataDirFlag
}

// Help says what a restore needs.
func (*restoreCmd) Help() string {
	return "The data directory must be missing or empty; the command never replaces data."
}

func (c *restoreCmd) Run(p *program) error {
	ctx, cancel := p.untilSignal()
	defer cancel()
	dir := c.directory(p)
	taken, err := dir.Restore(ctx, input.Path(c.File))
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(p.stdout, "restored the state of %s in %s; start it with `%s dev --data-dir %s`\n", clock(taken.UnixMilli()), dir.Path, p.name(), dir.Path)
	return err
}
