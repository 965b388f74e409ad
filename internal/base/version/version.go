// Package version identifies the build of the gateway.
//
// It imports none of our packages, so that every package can import it.
package version

import (
	"runtime/debug"
	"sync"
)

// `make build` sets these through the linker:
//
//	-ldflags "-X github.com/aether-gateway/gateway/internal/base/version.version=v1.2.3"
var (
	version string
	commit  string
)

// Release is the release that this source is, or leads to. Unlike [Version], it needs no git tag.
const Release = "1.1.0"

// unknown is the commit if neither the linker nor the go command recorded one.
const unknown = "unknown"

// Version returns the release: "v1.2.3", "v1.2.3-4-g0a1b2c3" between releases, or "devel" for a
// build without a version.
func Version() string { return build().version }

// Commit returns the revision that was built, with "-dirty" appended if the working tree had
// changes. It returns "unknown" if the build did not record one.
func Commit() string { return build().commit }

// String returns both, for logs and `gateway version`.
func String() string { return Version() + " (" + Commit() + ")" }

type identity struct{ version, commit string }

var build = sync.OnceValue(func() identity {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = &debug.BuildInfo{}
	}
	return identify(version, commit, info)
})

// identify prefers the values from the linker to those that the go command recorded.
func identify(version, commit string, info *debug.BuildInfo) identity {
	if version == "" {
		version = info.Main.Version
	}
	if version == "" || version == "(devel)" {
		version = "devel"
	}
	if commit == "" {
		commit = recorded(info, "vcs.revision")
		if commit != "" && recorded(info, "vcs.modified") == "true" {
			commit += "-dirty"
		}
	}
	if commit == "" {
		commit = unknown
	}
	return identity{version: version, commit: commit}
}

func recorded(info *debug.BuildInfo, key string) string {
	for _, s := range info.Settings {
		if s.Key == key {
			return s.Value
		}
	}
	return ""
}
