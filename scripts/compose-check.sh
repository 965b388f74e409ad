#!/bin/sh
# Validates docker-compose.yml with Docker Compose, which needs no container engine for that.
# It uses the installed Compose, or else fetches it from conda-forge if micromamba is installed.
set -eu
cd "$(dirname "$0")/.."

fetched=${XDG_CACHE_HOME:-$HOME/.cache}/aether-gateway/compose
if docker compose version >/dev/null 2>&1; then
	compose() { docker compose "$@"; }
else
	if ! [ -x "$fetched/bin/docker-compose" ]; then
		if ! command -v micromamba >/dev/null; then
			echo "scripts/compose-check.sh: install Docker Compose, or micromamba, which can fetch it" >&2
			exit 1
		fi
		micromamba create --quiet --yes --prefix "$fetched" --override-channels --channel conda-forge docker-compose >&2
	fi
	compose() { "$fetched/bin/docker-compose" "$@"; }
fi

compose version
model=$(compose --file docker-compose.yml --profile demo config)
# Compose can fail if several services build the same tag in parallel.
builders=$(printf '%s\n' "$model" | grep -c '^    build:' || true)
if [ "$builders" != 1 ]; then
	echo "scripts/compose-check.sh: $builders services build the image; exactly one must" >&2
	exit 1
fi

# A setting in .env overrides the stack's own. It reaches the gateways and the migration, and no other service.
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT
mkdir "$project/deploy"
cp -R deploy/compose "$project/deploy/"
cp docker-compose.yml "$project/"
printf '%s\n' AETHER_TASKS_HIDE_ERRORS=from-env AETHER_POSTGRES_URL=from-env >"$project/.env"
receivers=$(compose --file "$project/docker-compose.yml" config | awk '/^[^ ]/ { section = $1 } /^  [^ ]/ { name = $1 } section == "services:" && /: from-env$/ { printf "%s", name }')
if [ "$receivers" != gateway-1:gateway-1:gateway-2:gateway-2:migrate:migrate: ]; then
	echo "scripts/compose-check.sh: two settings in .env must reach both gateways and migrate, but they reach: $receivers" >&2
	exit 1
fi
