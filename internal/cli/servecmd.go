package cli

import (
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
)

// listenFlags set the ports of dev and serve.
type listenFlags struct {
	GRPCAddr string `name:"grpc-addr" placeholder:"HOST:PORT" help:"The gRPC listen address; port 0 picks a free port (default: 127.0.0.1:50051)."`
	HTTPAddr string `name:"http-addr" placeholder:"HOST:PORT" help:"The HTTP listen address (default: 127.0.0.1:8080)."`
}

// dataDirSetting returns the keys that --data-dir sets.
func dataDirSetting(dir string) map[string]string {
	if dir == "" {
		return map[string]string{}
	}
	return map[string]string{"data_dir": dir}
}

// flags returns the keys that these flags and --data-dir set.
func (f *listenFlags) flags(dataDir string) map[string]string {
	set := dataDirSetting(dataDir)
	if f.GRPCAddr != "" {
		set["grpc_addr"] = f.GRPCAddr
	}
	if f.HTTPAddr != "" {
		set["http_addr"] = f.HTTPAddr
	}
	return set
}

type serveCmd struct {
	Config  string `placeholder:"FILE" help:"A YAML file; the environment overrides it."`
	DataDir string `placeholder:"DIR" help:"The data directory of a single gateway without RabbitMQ."`
	listenFlags
	Migrate bool `help:"Apply pending database migrations first, and create the database of a new data directory."`
}

func (c *serveCmd) Run(p *program) error {
	set := c.flags(c.DataDir)
	if c.Migrate {
		set["postgres.migrate"] = "true"
	}
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: c.Config, Environ: p.environ, Flags: set})
	if err = app.WithURLProblems(cfg, app.WithCredentialProblems(cfg, err)); err != nil {
		return err
	}
	log := app.NewLogger(p.stderr, cfg.Log.Level, cfg.Log.Format)
	return app.Serve(app.Options{Config: cfg, Logger: log, Stdout: p.stdout, Signals: p.signals})
}
