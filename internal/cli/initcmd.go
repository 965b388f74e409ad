package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

type initCmd struct {
	Dir       string   `arg:"" help:"The directory for gateway.yaml, signing.hs256 and the data."`
	PublicURL string   `name:"public-url" required:"" placeholder:"URL" help:"The URL at which browsers and other systems reach the HTTP port, such as https://agents.example.com."`
	Origin    []string `placeholder:"URL" help:"The origin of a web page that calls the gateway, such as https://app.example.com. Repeatable."`
	UserAgent []string `placeholder:"NAME" help:"An agent that users may reach, such as shop::assistant, or shop::account::{user} for an agent of her own; they are denied all others. Repeatable; without it, they reach none."`
	DataDir   string   `placeholder:"DIR" help:"Use the existing data directory of a stopped gateway dev. Its API keys stay valid, and its tokens do not."`
}

const initialConfig = `# "gateway doctor --config FILE" checks this file, and "gateway config print FILE" lists all keys.

# Relative paths begin at the directory of this file, so you can move or copy that directory.
paths_from_file: true

# The calls, conversations, messages and files. Save them with "gateway backup ARCHIVE --config FILE".
data_dir: %s
jwt:
  # Anyone who reads this key can create any token. Keep a copy: a backup does not hold it.
  key_file: [%s]

# The clients' ports listen on loopback, for a proxy with TLS on this machine.
# grpc_addr: 127.0.0.1:50051
# http_addr: 127.0.0.1:8080
# This port has the metrics and profiles. Do not pass it through the proxy.
# ops_addr: 127.0.0.1:9464
http:
  # Callback URLs and agent cards begin with this URL.
  public_url: %s
  cors:
    # The web pages that may call the gateway.
    origins: [%s]

# The agents that users may reach, such as [shop::assistant]. They are denied all others.
auth.user_agents: [%s]

%ssearch:
  # Users and support staff find chats by their words.
  enabled: true
streams:
  retention:
    # The log has %d streams of up to this size. Keep them to about an eighth of the disk together,
    # because each backup and each upgrade copies them.
    max_bytes: %s
limits:
  # At this size a workspace gets no new calls. Each workspace can store this much, so lower it if you
  # have many.
  stored_bytes_per_workspace: %s
workspaces:
  # The first credential that names a workspace creates it.
  auto_create: true
  # Clients cannot use the key scopes that all workspaces share.
  isolate: true

# To grow: stop the gateway, set this URL, and run "gateway move --config FILE".
# postgres:
#   url: postgres://aether@db.example.com/aether
`

// manyTasksConfig is only for a new directory, because it would delete existing tasks.
const manyTasksConfig = `tasks:
  # A completed task takes storage quota for this long.
  completed_retention: 1d
audit:
  # Audit records count against no quota, so a task that completes gets none of its own.
  completed_tasks: false
`

const initialSteps = `wrote %[2]s and %[3]s; the data is in %[4]s

Check and start the gateway:
  %[1]s doctor --config %[2]s
  %[1]s serve --config %[2]s
Other commands find the gateway and its key by the same file:
  %[1]s console --config %[2]s
Back up the data, also while the gateway runs:
  %[1]s backup aether.tar.gz --config %[2]s
`

func (*initCmd) Help() string {
	return "The message log gets an eighth of the free disk space, and each workspace a storage quota of another eighth, both up " +
		"to 32 GiB. The rest of the disk is for two backups, and for the copy of the database that a backup or an upgrade " +
		"makes."
}

// Run checks its arguments before it writes anything, and removes its two files after a failure.
func (c *initCmd) Run(p *program) error {
	if c.Dir == "" || c.PublicURL == "" {
		return usagef("the directory and --public-url must not be empty")
	}
	dir, err := filepath.Abs(input.Path(c.Dir))
	if err != nil {
		return err
	}
	data, err := filepath.Abs(cmp.Or(input.Path(c.DataDir), filepath.Join(dir, "data")))
	if err != nil {
		return err
	}
	file, key := filepath.Join(dir, "gateway.yaml"), filepath.Join(dir, "signing.hs256")
	dataSetting, isInside := strings.CutPrefix(data, dir+string(filepath.Separator))
	cfg, err := c.configuration(dataSetting, filepath.Base(key))
	if err != nil {
		return err
	}
	for _, path := range []string{file, key} {
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("%s exists, and init overwrites nothing: edit the configuration, or choose another directory", path)
		}
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	sizes, err := c.prepareData(ctx, cfg, data)
	if err != nil {
		return err
	}
	err = os.MkdirAll(dir, 0o700)
	if err != nil {
		return err
	}
	err = auth.CreateKeyFile(key) // of two concurrent commands, only one passes this
	if err != nil {
		return err
	}
	err = writePrivate(file, c.initialText(cfg, dataSetting, filepath.Base(key), sizes))
	if err != nil {
		return errors.Join(err, os.Remove(key))
	}
	fmt.Fprintf(p.stdout, initialSteps, p.name(), file, key, data)
	sizes.print(p)
	if c.DataDir != "" {
		fmt.Fprintln(p.stdout, "The API keys of gateway dev stay valid. Its tokens do not: create new ones with the new key.")
	}
	if !isInside {
		fmt.Fprintf(p.stdout, "data_dir is an absolute path, so a copy of %s would use the same data.\n", dir)
	}
	if len(cfg.Auth.UserAgents) == 0 {
		fmt.Fprintf(p.stdout, "Users can reach no agent yet. To open one, edit %s, and %s.\n", file, app.UserAgentsAdvice)
	}
	return sqlitefile.SyncDir(dir)
}

// configuration returns the settings of the arguments, or their problems.
func (c *initCmd) configuration(data, key string) (*config.Config, error) {
	for i, origin := range c.Origin {
		c.Origin[i] = strings.TrimSuffix(origin, "/") // as a browser's address bar has it
	}
	return config.Load(config.Options{Mode: config.Serve, Flags: map[string]string{
		"data_dir": data, "jwt.key_file": key, "http.public_url": c.PublicURL, "http.cors.origins": strings.Join(c.Origin, ","),
		app.UserAgentsKey: strings.Join(c.UserAgent, ","),
	}})
}

// initialText returns the text of gateway.yaml.
func (c *initCmd) initialText(cfg *config.Config, data, key string, sizes initialSizes) string {
	manyTasks := manyTasksConfig
	if c.DataDir != "" {
		manyTasks = ""
	}
	return fmt.Sprintf(initialConfig, yamlScalar(data), yamlScalar(key), yamlScalar(cfg.HTTP.PublicURL), yamlItems(cfg.HTTP.Origins),
		yamlItems(cfg.Auth.UserAgents), manyTasks, sizes.streams, sizes.stream, sizes.quota)
}

// prepareData creates the database, so that serve can take a missing one for a mistake. It does not migrate that of dev.
func (c *initCmd) prepareData(ctx context.Context, cfg *config.Config, path string) (sizes initialSizes, err error) {
	dir, err := app.LockDirectory(ctx, path)
	if err != nil {
		return sizes, err
	}
	defer func() { err = errors.Join(err, dir.Close()) }()
	switch used := dir.Record.Used(); {
	case !used && c.DataDir != "":
		err = fmt.Errorf("%s has no data of gateway dev: correct --data-dir, or leave it out for a new deployment", path)
	case used && c.DataDir == "":
		err = fmt.Errorf("%s already has data: name it with --data-dir to use it, or choose another directory", path)
	case !used:
		err = dir.Migrate(ctx, slog.New(slog.DiscardHandler))
	}
	if err == nil {
		sizes, err = chooseSizes(ctx, cfg, dir)
	}
	if err != nil {
		return sizes, err
	}
	return sizes, dir.NameLog(ctx)
}

// yamlItems returns the inside of a list in brackets.
func yamlItems[T ~string](items []T) string {
	quoted := make([]string, len(items))
	for i, item := range items {
		quoted[i] = strconv.Quote(string(item))
	}
	return strings.Join(quoted, ", ")
}
