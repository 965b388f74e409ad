package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFindsWhatOnlyLinuxHas(t *testing.T) {
	t.Parallel()
	const body = "\nimport \"syscall\"\nfunc init() { _ = syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }\n"
	sources := map[string]string{
		"go.mod":        "module sample\ngo 1.24\n",
		"code.go":       "package sample" + body,
		"inner_test.go": "package sample" + body,
		"outer_test.go": "package sample_test" + body,
		"only_linux.go": "package sample" + body,
	}
	dir := t.TempDir()
	for name, source := range sources {
		err := os.WriteFile(filepath.Join(dir, name), []byte(source), 0o600)
		if err != nil {
			t.Fatal(err)
		}
	}
	err := checkModule("linux/amd64", dir)
	if err != nil {
		t.Errorf("on Linux: %v", err)
	}
	err = checkModule("darwin/arm64", dir)
	if err == nil {
		t.Fatal("found no error on macOS")
	}
	for file, fails := range map[string]bool{"code.go": true, "inner_test.go": true, "outer_test.go": true, "only_linux.go": false} {
		if strings.Contains(err.Error(), file+":3:") != fails {
			t.Errorf("the report is wrong about %s:\n%v", file, err)
		}
	}
}
