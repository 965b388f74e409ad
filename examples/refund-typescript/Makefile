.PHONY: run test build

# Runs a gateway and the agent until Ctrl-C.
run: build
	@AETHER_WORKSPACES_ISOLATE=true bin/gateway dev & gateway=$$!; trap 'kill $$gateway' EXIT; \
	until bin/gateway status >/dev/null 2>&1; do kill -0 $$gateway || exit; sleep 0.2; done; \
	bin/gateway run --as tb::demo::refund -- node build/main.js

test: build
	node --test build/refund.test.js

build: node_modules/.installed
	node_modules/.bin/tsc

node_modules/.installed: package.json packages/aether-gateway-sdk-*.tgz
	npm install --no-audit --no-fund ./packages/aether-gateway-sdk-*.tgz
	touch $@
