.PHONY: run test build parts workspaces backend agents workers
SHELL = bash
MAKEFLAGS += --no-print-directory

export WORKSPACES ?= live sandbox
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

parts: workspaces
	@$(MAKE) -j agents workers & launchers=$$!; trap 'wait; exit' INT; \
	$(MAKE) backend || { kill $$launchers; wait; exit 1; }

workspaces:
	@for name in $(WORKSPACES); do bin/gateway workspace create $$name $(FLAGS) >/dev/null || exit; done

# After `make build`, each of the following parts also runs alone, on any machine.
backend: export AETHER_ADDR ?= $(or $(AETHER_GRPC_ADDR),127.0.0.1:50051)
backend: export AETHER_URL ?= http://$(or $(AETHER_HTTP_ADDR),127.0.0.1:8080)
backend:
	@exec bin/app backend

agents workers:
	@exec $(MAKE) -j $(WORKSPACES:%=$@-%)

# One process for each customer who has sent a message in the last minute.
agents-%:
	@exec bin/gateway run --as 'ag::$*::account::*' --replicas 0..32 --idle 1m $(FLAGS) -- bin/app agent

# As many workers as the queue of tasks needs.
workers-%:
	@exec bin/gateway run --as tb::$*::worker --replicas 0..4 $(FLAGS) -- bin/app worker

test: bin/.modules
	go test .

build: bin/.modules
	go build -o bin/app .

# Unpacks the SDK if the project has it as an archive, and completes go.mod and go.sum.
bin/.modules: $(wildcard packages/*.tar)
	$(if $<,rm -rf packages/go-sdk && mkdir packages/go-sdk && tar -xf $< -C packages/go-sdk)
	go list -mod=mod -deps -test . >/dev/null
	@mkdir -p bin && touch $@
