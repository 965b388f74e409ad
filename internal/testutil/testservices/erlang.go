package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
)

// erlangBin returns the directory of Erlang's programs.
func erlangBin() (string, error) {
	erl, err := exec.LookPath("erl")
	if err != nil {
		return "", missing("erl (Erlang)")
	}
	erl, err = filepath.EvalSymlinks(erl)
	return filepath.Dir(erl), err
}

var moduleList = regexp.MustCompile(`\{\s*modules\s*,\s*\[[^\]]*\]\s*\}`)

// writeLazyApps writes copies of the resource files of Erlang's own applications
// into dir, without their lists of modules. RabbitMQ searches every listed module
// for boot steps, which compiles it to machine code. Erlang's modules have none,
// and the VM still loads them on first use. With dir first on its code path, a
// node starts in about two thirds of the time.
func writeLazyApps(dir string) error {
	bin, err := erlangBin()
	if err != nil {
		return err
	}
	apps, err := filepath.Glob(filepath.Join(bin, "../lib/*/ebin/*.app"))
	if err != nil {
		return err
	}
	for _, app := range apps {
		text, err := os.ReadFile(app)
		if err != nil {
			return err
		}
		text = moduleList.ReplaceAll(text, []byte("{modules, []}"))
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(app)), text, 0o644); err != nil {
			return err
		}
	}
	return nil
}
