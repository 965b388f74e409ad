.PHONY: run test build

# Runs a gateway and the agent until Ctrl-C.
run: build bin/gateway
	@AETHER_WORKSPACES_ISOLATE=true bin/gateway dev & gateway=$$!; trap 'kill $$gateway' EXIT; \
	until bin/gateway status >/dev/null 2>&1; do kill -0 $$gateway || exit; sleep 0.2; done; \
	bin/gateway run --as tb::demo::refund -- bin/refund

test: packages/go-sdk/installed bin/gateway
	go test .

build: packages/go-sdk/installed
	go build -o bin/refund .

packages/go-sdk/installed: packages/aether-gateway-go-sdk.tar
	rm -rf packages/go-sdk && mkdir packages/go-sdk
	tar -xf $< -C packages/go-sdk
	go list -mod=mod -deps . >/dev/null
	touch $@

# git ignores the program, so a clone of the project takes the one on the PATH.
bin/gateway:
	@command -v gateway >/dev/null || { echo "The program gateway is missing. Put it on your PATH, or copy it to $@." >&2; exit 1; }
	mkdir -p bin && cp "$$(command -v gateway)" $@
