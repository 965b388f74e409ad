package cli

import (
	"fmt"
	"runtime"

	"github.com/aether-gateway/gateway/internal/base/version"
)

type versionCmd struct {
	Output string `default:"text" enum:"text,json" help:"Output format: text or json."`
}

func (c *versionCmd) Run(p *program) error {
	if c.Output == "json" {
		return writeJSON(p, map[string]string{
			"version": version.String(), "release": version.Release, "go": runtime.Version(), "os": runtime.GOOS, "arch": runtime.GOARCH,
		})
	}
	_, err := fmt.Fprintf(p.stdout, "gateway %s %s %s/%s (release %s)\n", version.String(), runtime.Version(), runtime.GOOS, runtime.GOARCH, version.Release)
	return err
}
