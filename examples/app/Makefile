.PHONY: run test build parts setup backend agents workers
SHELL = bash
MAKEFLAGS += --no-print-directory

WORKSPACES ?= live sandbox
comma := ,
override WORKSPACES := $(subst $(comma), ,$(WORKSPACES))
export WORKSPACES
FLAGS = --timeout 1m $(if $(filter true,$(AETHER_PLAINTEXT)),--plaintext)

# Runs everything until Ctrl-C. It starts a gateway too, unless AETHER_ADDR names one.
# "set -m" keeps Ctrl-C from that gateway, so that it stops last.
run: build
ifdef AETHER_ADDR
	@$(MAKE) parts
else
	@set -m; AETHER_LOG_LEVEL=$${AETHER_LOG_LEVEL:-warn} bin/gateway dev --quiet --config gateway.yaml & gateway=$$!; set +m; \
	trap 'kill $$gateway; wait' EXIT; \
	until bin/gateway status >/dev/null 2>&1; do kill -0 $$gateway || exit; sleep 0.2; done; \
	$(MAKE) parts
endif

parts: setup
	@exec bash together.sh backend agents $(WORKSPACES:%=workers-%)

# Creates the workspaces, and lets a host run their agents. Repeating it changes nothing.
setup: bin/gateway
	@for name in $(WORKSPACES); do \
		bin/gateway workspace create $$name $(FLAGS) && \
		bin/gateway impl register --impl account --workspace $$name --hosted $(FLAGS) || exit; \
	done >/dev/null

# After `make build setup`, each of the following parts also runs alone, on any machine.
backend: export AETHER_URL ?= http://$(or $(AETHER_HTTP_ADDR),127.0.0.1:8080)
backend:
	@exec bin/app backend

# One process hosts the agents of all active customers. It gets a token for them, and never the signing key.
agents: export AETHER_ADDR ?= $(or $(AETHER_GRPC_ADDR),127.0.0.1:50051)
agents:
	@AETHER_TOKEN=$${AETHER_TOKEN:-$$(bin/gateway token create --kind orchestrator $(WORKSPACES:%=--workspace %) --impl account --spec '*' --ttl 30d)} && \
	export AETHER_TOKEN && unset AETHER_JWT_KEY_FILE && exec bin/app agents

workers:
	@exec bash together.sh $(WORKSPACES:%=workers-%)

# As many workers as the queue of tasks needs.
workers-%:
	@exec bin/gateway run --as tb::$*::worker --replicas 0..4 $(FLAGS) -- bin/app worker

test: bin/.modules bin/gateway
	go test .

build: bin/.modules bin/gateway
	go build -o bin/app .

# Unpacks the SDK, and completes go.mod and go.sum.
bin/.modules: packages/aether-gateway-go-sdk.tar
	rm -rf packages/go-sdk && mkdir packages/go-sdk && tar -xf $< -C packages/go-sdk
	go list -mod=mod -deps -test . >/dev/null
	@mkdir -p bin && touch $@

# git ignores the program, so a clone of the project takes the one on the PATH.
bin/gateway:
	@command -v gateway >/dev/null || { echo "The program gateway is missing. Put it on your PATH, or copy it to $@." >&2; exit 1; }
	mkdir -p bin && cp "$$(command -v gateway)" $@
