//go:build integration && linux

package scripts

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const brokerScript = "deploy/rabbitmq/start.sh"

// brokerSandbox has the broker's start script, some files in the directory data, and fake programs that print their arguments.
func brokerSandbox(t *testing.T, fakes, files map[string]string) string {
	t.Helper()
	testservices.Need(t, "bash")
	programs := map[string]string{
		"bin/chattr": `echo chattr "$@"`,
		"bin/lsattr": `[ -f "$1" ] && echo "--S-----e--- $1"`,
		"bin/sync":   `echo sync "$@"`,
		"bin/sleep":  `echo sleep "$@"; exit 1`,
		// The engine's signals reach the broker only if it has taken over the script's process.
		"bin/rabbitmq-server": `[ $$ = "$SCRIPT_PID" ] && echo broker runs`,
		"data/other":          "",
	}
	maps.Copy(programs, fakes)
	dir := sandbox(t, programs, brokerScript)
	for name, content := range files {
		path := filepath.Join(dir, "data", name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// startBroker fails the test unless the script starts the broker. It returns when the script's background work has ended too.
func startBroker(t *testing.T, dir, variables string) string {
	t.Helper()
	out, err := runIn(dir, "exec env SCRIPT_PID=$$ "+variables+" $(command -v bash) "+brokerScript+" data")
	if err != nil || !strings.Contains(out, "broker runs") {
		t.Fatalf("the broker does not start: %v\n%s", err, out)
	}
	return out
}

func TestBrokerChoosesHowToSync(t *testing.T) {
	t.Parallel()
	const eachWrite = "chattr -R +S data|sync -f data|syncing each write"
	for name, c := range map[string]struct {
		mode           string
		fakes          map[string]string
		want, unwanted string // parts of the output, separated by "|"
	}{
		"default":    {want: eachWrite, unwanted: "sleep|warning"},
		"always":     {mode: "always", want: eachWrite, unwanted: "sleep|warning"},
		"misspelt":   {mode: "of", want: eachWrite + "|not 'of'", unwanted: "sleep"},
		"second":     {mode: "second", want: "chattr -R -S data|syncing once a second|sleep 1", unwanted: "+S|warning"},
		"off":        {mode: "off", want: "chattr -R -S data|not syncing", unwanted: "+S|sleep|sync -f"},
		"lost+found": {fakes: map[string]string{"bin/chattr": `echo chattr "$@"; exit 1`}, want: eachWrite, unwanted: "sleep|warning"},
		"sync fails": {mode: "second", fakes: map[string]string{"bin/sync": "exit 1"}, want: "warning: cannot sync data", unwanted: "syncing"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := brokerSandbox(t, c.fakes, nil)
			out := startBroker(t, dir, "AETHER_BROKER_SYNC="+c.mode)
			for part := range strings.SplitSeq(c.want, "|") {
				if !strings.Contains(out, part) {
					t.Errorf("the output lacks %q:\n%s", part, out)
				}
			}
			for part := range strings.SplitSeq(c.unwanted, "|") {
				if strings.Contains(out, part) {
					t.Errorf("the output has %q:\n%s", part, out)
				}
			}
			if files, _ := os.ReadDir(dir + "/data"); len(files) != 1 {
				t.Errorf("the script has left files: %v", files)
			}
		})
	}
}

func TestBrokerRefusesToStartUnlessItCanSyncAsAsked(t *testing.T) {
	t.Parallel()
	const fileSystem = "btrfs and ZFS do not"
	for name, c := range map[string]struct {
		fakes            map[string]string
		variables, cause string
	}{
		"btrfs":        {fakes: map[string]string{"bin/lsattr": "echo ------ data/S"}, cause: fileSystem},
		"ZFS":          {fakes: map[string]string{"bin/chattr": "exit 1", "bin/lsattr": "echo ------ $1"}, cause: fileSystem},
		"lsattr fails": {fakes: map[string]string{"bin/lsattr": "exit 1"}, cause: fileSystem},
		"no chattr":    {fakes: map[string]string{"alone/rabbitmq-server": "echo broker runs"}, variables: "PATH=alone", cause: "lacks chattr"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := brokerSandbox(t, c.fakes, nil)
			for _, mode := range []string{"", "always", "misspelt"} {
				out, err := runIn(dir, "exec env SCRIPT_PID=$$ AETHER_BROKER_SYNC="+mode+" "+c.variables+" $(command -v bash) "+brokerScript+" data")
				if err == nil || strings.Contains(out, "broker runs") || !strings.Contains(out, c.cause) || !strings.Contains(out, "AETHER_BROKER_SYNC=second") {
					t.Errorf("in the mode %q, the script returns %v:\n%s", mode, err, out)
				}
			}
			if files, _ := os.ReadDir(dir + "/data"); len(files) != 1 {
				t.Errorf("the script has changed the files: %v", files)
			}
			startBroker(t, dir, "AETHER_BROKER_SYNC=second "+c.variables)
		})
	}
}

func TestBrokerKeepsSyncingAfterAFailedSync(t *testing.T) {
	t.Parallel()
	dir := brokerSandbox(t, map[string]string{
		"bin/sleep":           "",
		"bin/sync":            "echo >>syncs; exit 1",
		"bin/rabbitmq-server": `timeout 60 sh -c 'until [ $(wc -l <syncs) -gt 3 ]; do :; done' && echo broker runs`,
	}, nil)
	startBroker(t, dir, "AETHER_BROKER_SYNC=second")
}

// crashedBroker returns the files that a crash has left, and the ones among them that the broker cannot use.
func crashedBroker() (all, unusable map[string]string) {
	const header = "OSII\x00\x00\x00\x01"
	zeros := strings.Repeat("\x00", 29)
	record := zeros[1:] + "\xa0"
	all, unusable = map[string]string{".erlang.cookie": ""}, map[string]string{".erlang.cookie": ""}
	for stream, c := range map[string]struct {
		indexes []string
		usable  int
	}{
		"intact":           {[]string{header + record, header + record}, 2},
		"without segments": {nil, 0},
		"one segment":      {[]string{header}, 1},
		"only a header":    {[]string{header + record, header}, 1},
		"empty":            {[]string{header + record, ""}, 1},
		"partial record":   {[]string{header + record, header + record[1:]}, 1},
		"zeros":            {[]string{header + record, header + zeros + zeros}, 1},
		"later record":     {[]string{header + record, header + zeros + record}, 2},
		"two at the end":   {[]string{header + record, header, header}, 1},
		"in the middle":    {[]string{header + record, header, header + record}, 3},
	} {
		dir := "mnesia/rabbit@rabbitmq/stream/" + stream + "/"
		all[dir+"other"] = ""
		for n, index := range c.indexes {
			name := dir + string(rune('0'+n))
			pair := map[string]string{name + ".index": index, name + ".segment": name}
			maps.Copy(all, pair)
			if n >= c.usable {
				maps.Copy(unusable, pair)
			}
		}
	}
	return all, unusable
}

func TestBrokerSetsIncompleteFilesAside(t *testing.T) {
	t.Parallel()
	all, unusable := crashedBroker()
	for _, mode := range []string{"always", "off"} {
		dir := brokerSandbox(t, nil, all)
		out := startBroker(t, dir, "AETHER_BROKER_SYNC="+mode)
		for name, want := range all {
			path := "data/" + name
			if _, moves := unusable[name]; moves {
				if _, err := os.Stat(filepath.Join(dir, path)); err == nil {
					t.Errorf("%s: %s is still in place", mode, name)
				}
				_, rest, _ := strings.Cut(out, "moved "+path+", which a crash left incomplete, to ")
				to, _, _ := strings.Cut(rest, "\n")
				path = filepath.Join(to, filepath.Base(name))
			}
			if got, err := os.ReadFile(filepath.Join(dir, path)); err != nil || string(got) != want {
				t.Errorf("%s: %s contains %q, %v", mode, name, got, err)
			}
		}
	}
}

func TestBrokerMakesItsCookiePrivate(t *testing.T) {
	t.Parallel()
	dir := brokerSandbox(t, nil, map[string]string{".erlang.cookie": "COOKIE"})
	startBroker(t, dir, "")
	if info, err := os.Stat(dir + "/data/.erlang.cookie"); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the cookie is %v, %v", info, err)
	}
}

func TestBrokerStartsWithItsDataWhateverFails(t *testing.T) {
	t.Parallel()
	all, unusable := crashedBroker()
	check := func(t *testing.T, dir, variables string) {
		startBroker(t, dir, variables)
		for name := range all {
			_, err := os.Stat(filepath.Join(dir, "data", name))
			if _, moves := unusable[name]; err != nil && !moves {
				t.Error(err)
			}
		}
	}
	for program := range strings.FieldsSeq("wc od mkdir mktemp mv rm sync") {
		t.Run(program, func(t *testing.T) {
			check(t, brokerSandbox(t, map[string]string{"bin/" + program: "exit 1"}, all), "")
		})
	}
	t.Run("no other program exists", func(t *testing.T) {
		check(t, brokerSandbox(t, map[string]string{"alone/rabbitmq-server": "echo broker runs"}, all), "PATH=alone AETHER_BROKER_SYNC=second")
	})
}

// The fake sync lists the files that a real one would write.
func TestComposeSetupSyncsTheSecrets(t *testing.T) {
	t.Parallel()
	const list = `[ "$1" = -f ] && shift; find "$@" -type f -size +0 >>synced`
	for name, sync := range map[string]string{"sync works": list, "sync fails": list + "; exit 1"} {
		dir := sandbox(t, map[string]string{"bin/sync": sync}, "scripts/compose-setup.sh", "scripts/secrets.sh", brokerScript)
		out, err := runIn(dir, "scripts/compose-setup.sh volumes")
		if err != nil || strings.Contains(out, "warning") != (name == "sync fails") {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
		if out, _ := runIn(dir, "find deploy/secrets volumes -type f | grep -vxFf synced"); out != "" {
			t.Errorf("%s: not synced:\n%s", name, out)
		}
	}
}
