package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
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

// preload is an argument of the VM that loads, in one batch, the applications that RabbitMQ would
// load module by module. For each single module the VM searches some 90 directories and copies its
// table of exports, which is half the cost of a start. The VM that RabbitMQ starts to look for
// epmd must not inherit the argument.
const preload = `-eval 'os:unsetenv("ERL_AFLAGS"), code:ensure_modules_loaded([list_to_atom(filename:rootname(File)) || ` +
	`App <- [kernel, stdlib, sasl, compiler, mnesia, rabbit, rabbit_common, rabbitmq_prelaunch, rabbitmq_stream, ` +
	`ra, osiris, ranch, cuttlefish, aten, syslog, systemd, jsx, recon, observer_cli], ` +
	`Dir <- [code:lib_dir(App)], is_list(Dir), File <- filelib:wildcard("*.beam", Dir ++ "/ebin")])'`

// tuning returns the VM's arguments for tests. By default each node binds its first scheduler to
// the first processor, where the nodes of all tests then wait for each other. Without line numbers,
// modules load faster. A benchmark keeps the defaults.
func tuning() string {
	if !testing.Testing() || testtier.Bounds() {
		return ""
	}
	return "+stbt u +L"
}

var (
	optionalPlugin = regexp.MustCompile(`^rabbitmq_`)
	neededPlugin   = regexp.MustCompile(`^rabbitmq_(prelaunch|stream|stream_common)-`)
)

// linkPlugins links the libraries of the RabbitMQ that script starts into dir, and of its plugins
// only that for streams. A node parses the configuration schemas of disabled plugins too.
func linkPlugins(dir, script string) error {
	script, err := filepath.EvalSymlinks(script)
	if err != nil {
		return err
	}
	plugins, err := filepath.Glob(filepath.Join(script, "../../plugins/*"))
	if err != nil {
		return err
	}
	for _, plugin := range plugins {
		if name := filepath.Base(plugin); !optionalPlugin.MatchString(name) || neededPlugin.MatchString(name) {
			if err := os.Symlink(plugin, filepath.Join(dir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}
