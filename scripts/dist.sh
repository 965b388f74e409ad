#!/bin/sh
# Builds the release archives and their checksums; `make dist` sets VERSION and LDFLAGS.
#
#   scripts/dist.sh DIRECTORY OS/ARCH...
set -eu
mkdir -p "$1"
out=$(cd "$1" && pwd)
shift
cd "$(dirname "$0")/.."
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM

for platform; do
	os=${platform%/*} arch=${platform#*/}
	name=aether-gateway_${VERSION}_${os}_$arch
	mkdir "$temp/$name"
	GOOS=$os GOARCH=$arch scripts/go.sh build -ldflags "$LDFLAGS" -o "$temp/$name/gateway" ./cmd/gateway
	cp LICENSE README.md CHANGELOG.md "$temp/$name"
	tar -C "$temp" -czf "$temp/$name.tar.gz" "$name"
done

cd "$temp"
if command -v sha256sum >/dev/null; then sha256sum -- *.tar.gz; else shasum -a 256 -- *.tar.gz; fi >SHA256SUMS
mv -- *.tar.gz SHA256SUMS "$out"
echo "$out/SHA256SUMS lists the archives"
