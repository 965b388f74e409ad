package cli

import (
	"archive/tar"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/aether-gateway/gateway"
)

// goSDKArchive names the Go SDK among the files of make dist, and in a project's packages.
const goSDKArchive = "aether-gateway-go-sdk.tar"

// writeGoSDK gives a project the Go SDK of this program. A clone of the project then builds on any machine.
func writeGoSDK(project string) error {
	var content bytes.Buffer
	archive, now := tar.NewWriter(&content), time.Now().Truncate(time.Second)
	err := fs.WalkDir(gateway.SDKSource, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(name, "_test.go") || strings.Contains(name, "/testdata/") {
			return err
		}
		source, err := gateway.SDKSource.ReadFile(name)
		if err != nil {
			return err
		}
		err = archive.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(source)), ModTime: now})
		if err != nil {
			return err
		}
		_, err = archive.Write(source)
		return err
	})
	if err != nil {
		return err
	}
	err = archive.Close()
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(project, "packages", goSDKArchive), content.Bytes(), 0o644)
}
