#!/bin/sh
# Builds the release archives, the wheels, the npm archive, the Go SDK, the protocol for the JVM
# and their checksums. `make dist` sets VERSION and LDFLAGS.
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

python=$(scripts/python.sh install-build)
(cd sdk/python && "$python" -m hatchling build --target wheel --directory "$temp")

# npm packs a copy, so that the archive has no files of an earlier build. Only the copy can be published.
scripts/npm.sh
mkdir -p "$temp/web/sdk"
cp -R web/sdk/src web/sdk/*.json web/sdk/README.md "$temp/web/sdk"
ln -s "$PWD/node_modules" "$PWD/LICENSE" "$temp"
(cd "$temp/web/sdk" && npm pkg delete private && npm pack --loglevel warn --pack-destination "$temp")

# The Go SDK is the packages below client and what they import from this module.
sources='{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.ImportPath}}/{{.}}
{{end}}{{end}}'
for os in linux darwin windows; do GOOS=$os scripts/go.sh list -deps -f "$sources" ./client/...; done >"$temp/sources"
cut -d/ -f4- "$temp/sources" | sort -u | tar -cf "$temp/aether-gateway-go-sdk.tar" -T - go.mod LICENSE

"$python" scripts/jvm_protos.py "$temp/aether-gateway-jvm-protos.tar"

for platform; do
	os=${platform%/*} arch=${platform#*/}
	name=aether-gateway_${VERSION}_${os}_$arch
	mkdir "$temp/$name"
	GOOS=$os GOARCH=$arch scripts/go.sh build -ldflags "$LDFLAGS" -o "$temp/$name/gateway" ./cmd/gateway
	cp LICENSE README.md CHANGELOG.md "$temp/$name"
	tar -C "$temp" -czf "$temp/$name.tar.gz" "$name"
	"$python" scripts/server_wheel.py "$temp/$name/gateway" "$platform" "$temp"
done

cd "$temp"
set -- *.tar.gz *.tar *.whl *.tgz
if command -v sha256sum >/dev/null; then sha256sum -- "$@"; else shasum -a 256 -- "$@"; fi >SHA256SUMS
mv -- "$@" SHA256SUMS "$out"
echo "$out/SHA256SUMS lists the files"
