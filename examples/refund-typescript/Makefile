.PHONY: run test build

# Runs a gateway and the agent until Ctrl-C.
run: build bin/gateway
	@AETHER_WORKSPACES_ISOLATE=true bin/gateway dev & gateway=$$!; trap 'kill $$gateway' EXIT; \
	until bin/gateway status >/dev/null 2>&1; do kill -0 $$gateway || exit; sleep 0.2; done; \
	bin/gateway run --as tb::demo::refund -- node build/main.js

test: build bin/gateway
	node --test build/refund.test.js

build: node_modules/.installed
	node_modules/.bin/tsc

node_modules/.installed: package.json packages/aether-gateway-sdk-*.tgz
	npm install --no-audit --no-fund ./packages/aether-gateway-sdk-*.tgz
	touch $@

# git ignores the program, so a clone of the project takes the one on the PATH.
bin/gateway:
	@command -v gateway >/dev/null || { echo "The program gateway is missing. Put it on your PATH, or copy it to $@." >&2; exit 1; }
	mkdir -p bin && cp "$$(command -v gateway)" $@

packages/%:
	@echo '$@ is missing. Run "make dist" in the checkout of the gateway, and copy the file from dist into packages.' >&2; exit 1
