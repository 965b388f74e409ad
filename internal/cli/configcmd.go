package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
)

type configCmd struct {
	Check configCheckCmd `cmd:"" help:"Report all configuration problems. Exits 0 if there are none."`
	Print configPrintCmd `cmd:"" help:"Print every value and its source, with passwords redacted."`
}

// configFlags select the configuration.
type configFlags struct {
	Mode   string `default:"serve" enum:"serve,dev" help:"Check for this mode: serve or dev."`
	Config string `placeholder:"FILE" help:"A YAML file; same as the argument."`
	File   string `arg:"" optional:"" help:"A YAML file."`
}

func (f *configFlags) load(p *program) (*config.Config, error) {
	file := f.File
	switch {
	case file == "":
		file = f.Config
	case f.Config != "" && f.Config != file:
		return &config.Config{}, config.Problems{{Text: "two files given; specify only one"}}
	}
	return config.Load(config.Options{Mode: config.Mode(f.Mode), File: file, Environ: p.environ})
}

type configCheckCmd struct {
	configFlags
	Output string `default:"text" enum:"text,json" help:"Output format: text or json."`
}

func (c *configCheckCmd) Run(p *program) error {
	cfg, err := c.load(p)
	err = app.WithURLProblems(cfg, app.WithCredentialProblems(cfg, err))
	var problems config.Problems
	if err != nil && !errors.As(err, &problems) {
		return err
	}
	err = nil
	problems = append(problems, cfg.Warnings()...)
	notes := cfg.Notes()
	for _, path := range app.ExposedKeys(app.KeyFiles(cfg)) {
		notes = append(notes, config.Problem{Key: "jwt.key_file", Source: cfg.Source("jwt.key_file"), Text: app.ExposedText(path)})
	}
	notes = append(notes, app.ExposedPasswords(cfg)...)
	if c.Output == "json" {
		err = writeJSON(p, struct {
			OK       bool            `json:"ok"`
			Problems config.Problems `json:"problems"`
			Notes    config.Problems `json:"notes"`
		}{len(problems) == 0, orEmpty(problems), orEmpty(notes)})
	} else {
		for _, n := range notes {
			fmt.Fprintf(p.stdout, "note: %s\n", n)
		}
		for _, problem := range problems {
			fmt.Fprintf(p.stdout, "problem: %s\n", problem)
		}
		if len(problems) == 0 {
			_, err = fmt.Fprintf(p.stdout, "ok: the configuration is valid for `gateway %s`\n", c.Mode)
		}
	}
	if err != nil {
		return err
	}
	if len(problems) > 0 {
		return silentError{}
	}
	return nil
}

func orEmpty(ps config.Problems) config.Problems {
	if ps == nil {
		return config.Problems{}
	}
	return ps
}

type configPrintCmd struct {
	configFlags
	Output string `default:"text" enum:"text,json" help:"Output format: text (YAML with comments) or json."`
}

func (c *configPrintCmd) Run(p *program) error {
	cfg, loadErr := c.load(p)
	entries := cfg.Entries()
	var err error
	if c.Output == "json" {
		err = writeJSON(p, entries)
	} else {
		width := 0
		for _, e := range entries {
			width = max(width, len(e.Key)+len(yamlScalar(e.Value)))
		}
		width = min(width, 60)
		for _, e := range entries {
			value := yamlScalar(e.Value)
			pad := max(width-len(e.Key)-len(value), 0)
			if _, err = fmt.Fprintf(p.stdout, "%s: %s%s  # %s\n", e.Key, value, strings.Repeat(" ", pad), e.Source); err != nil {
				break
			}
		}
	}
	if err != nil {
		return err
	}
	return loadErr
}

// yamlScalar quotes what YAML would otherwise read as something else.
func yamlScalar(s string) string {
	plain := s != "" && strings.IndexFunc(s, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("._:/-@%", r)
	}) < 0 && s[0] != '-' && s[0] != ':' && s[0] != '@' && s[0] != '%' && !strings.HasSuffix(s, ":")
	if plain {
		return s
	}
	quoted, err := json.Marshal(s)
	if err != nil {
		return `""`
	}
	return string(quoted)
}

func writeJSON(p *program, v any) error {
	enc := json.NewEncoder(p.stdout)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}
