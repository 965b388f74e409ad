#!/bin/sh
# Serves a small language model with llama.cpp, for tests. The first run installs both into the user's cache.
#
#   test/tools/model/model.sh install             only install them
#   test/tools/model/model.sh serve PORT [FLAG]   serve at http://127.0.0.1:PORT/v1; the flags go to llama-server
#
# The server takes over this script's process. It is ready when /health responds with 200.
set -eu
cd "$(dirname "$0")/../../.."

# Another build of llama.cpp may read the chat template differently.
build=9222
cache=${XDG_CACHE_HOME:-$HOME/.cache}/aether-gateway/model
llama=$cache/llama-$build
weights=$cache/weights-$(cksum <test/tools/model/convert.py | cut -d ' ' -f 1).gguf

fail() {
	echo "test/tools/model/model.sh: $*" >&2
	exit 1
}

install() {
	if ! [ -e "$llama/.installed" ]; then
		command -v micromamba >/dev/null || fail "needs micromamba, which fetches llama.cpp from conda-forge"
		echo "test/tools/model/model.sh: installing llama.cpp into $llama" >&2
		rm -rf "$llama"
		micromamba create --quiet --yes --prefix "$llama" --override-channels --channel conda-forge "llama.cpp=$build=cpu*" >&2
		touch "$llama/.installed"
	fi
	if ! [ -e "$weights" ]; then
		python=$(scripts/python.sh install-model)
		echo "test/tools/model/model.sh: downloading the model, and converting it to $weights" >&2
		"$python" test/tools/model/convert.py "$weights.partial"
		mv "$weights.partial" "$weights"
	fi
}

case "${1:-}" in
install) install ;;
serve)
	case "${2:-}" in
	"" | *[!0-9]*) fail "serve needs the number of a port" ;;
	esac
	port=$2
	shift 2
	install
	# Several threads would spin while they wait for each other on a busy machine.
	export OMP_NUM_THREADS=1 MKL_NUM_THREADS=1
	# The build converts 16-bit floats in software, so a cache of 32-bit ones is faster.
	exec "$llama/bin/llama-server" --model "$weights" --alias small --host 127.0.0.1 --port "$port" \
		--threads 1 --parallel 1 --ctx-size 1024 --n-predict 96 --cache-ram 256 --temp 0 --seed 1 \
		--cache-type-k f32 --cache-type-v f32 --flash-attn off \
		--jinja --chat-template-file test/tools/model/chat.jinja "$@"
	;;
*) fail "use install, or serve PORT" ;;
esac
