#!/bin/sh
# Prints the path of SeaweedFS, the S3 server of the tests. It uses the weed on the PATH, or else
# installs conda-forge's in .cache/seaweedfs with micromamba.
set -eu
cd "$(dirname "$0")/../../.."
PATH=$PATH:$PWD/.cache/seaweedfs/bin
if ! command -v weed >/dev/null; then
	command -v micromamba >/dev/null || { echo "test/tools/install/seaweedfs.sh: install SeaweedFS, or micromamba" >&2; exit 1; }
	micromamba create --quiet --yes --prefix "$PWD/.cache/seaweedfs" --channel conda-forge seaweedfs >&2
fi
command -v weed
