#!/bin/sh
# Writes the software bill of materials (SBOM) of a built gateway, in CycloneDX's JSON. It lists the Go
# modules that the program links, and the npm packages of the console, which the program embeds.
#
#   scripts/sbom.sh PROGRAM VERSION FILE
#
# It uses the syft on the PATH, or else installs conda-forge's in .cache/syft with micromamba.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
PATH=$PATH:$root/.cache/syft/bin
if ! command -v syft >/dev/null; then
	command -v micromamba >/dev/null || { echo "scripts/sbom.sh: install syft, or micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$root/.cache/syft" --channel conda-forge syft >&2
fi
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT

# syft skips the development dependencies of the lock file.
cp "$1" "$temp/gateway"
cp "$root/package-lock.json" "$temp"
SYFT_CHECK_FOR_APP_UPDATE=false SYFT_FILE_METADATA_SELECTION=none syft scan "dir:$temp" --quiet \
	--source-name aether-gateway --source-version "$2" --output "cyclonedx-json=$3"
