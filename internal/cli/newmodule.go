package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

const sdkModule = "github.com/aether-gateway/gateway"

// linkGoSDK changes the go.mod of a new project that lacks the SDK's archive, so that it uses the source
// of this program: the version that `go install` has fetched, or the checkout above bin/gateway.
// It reports whether it has found either.
func linkGoSDK(project string) (bool, error) {
	self, err := os.Executable()
	if err != nil {
		return false, err
	}
	file := filepath.Join(project, "go.mod")
	text, err := os.ReadFile(file)
	if err != nil {
		return false, err
	}
	if build, ok := debug.ReadBuildInfo(); ok && build.Main.Path == sdkModule && build.Main.Sum != "" {
		// The module is not published. With the checksum, the go command rejects other code under its name.
		version := sdkModule + " " + build.Main.Version
		if err := os.WriteFile(filepath.Join(project, "go.sum"), []byte(version+" "+build.Main.Sum+"\n"), 0o644); err != nil {
			return false, err
		}
		head, _, _ := strings.Cut(string(text), "require ")
		return true, os.WriteFile(file, []byte(head+"require "+version+"\n"), 0o644)
	}
	checkout := filepath.Dir(filepath.Dir(self))
	module, _ := input.ReadText(filepath.Join(checkout, "go.mod"), 1<<20) // without it, this is no checkout
	if !strings.HasPrefix(string(module), "module "+sdkModule+"\n") {
		return false, nil
	}
	linked := strings.Replace(string(text), "./packages/go-sdk", fmt.Sprintf("%q", checkout), 1)
	return true, os.WriteFile(file, []byte(linked), 0o644)
}
