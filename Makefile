# Targets whose line ends in a "##" comment are listed by `make help`.
.DEFAULT_GOAL := help
SHELL := /bin/sh

MODULE  := github.com/aether-gateway/gateway
VERSION  = $(shell git describe --tags --always --dirty 2>/dev/null || echo devel)
COMMIT   = $(shell git rev-parse --short=12 HEAD 2>/dev/null)
LDFLAGS  = -s -w -X $(MODULE)/internal/base/version.version=$(VERSION) -X $(MODULE)/internal/base/version.commit=$(COMMIT)
LINTER   = github.com/golangci/golangci-lint/v2/cmd/golangci-lint
LINT     = scripts/go.sh run -modfile=tools/lint.mod $(LINTER)
LINT_BENCH = scripts/go.sh run -C bench -modfile=../tools/lint.mod $(LINTER)
FUZZTIME = 10s
DIST     = dist
PLATFORMS = linux/amd64 linux/arm64 darwin/amd64 darwin/arm64

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "  %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: run
run: build ## Build the gateway and run it in dev mode with the demo
	@exec bin/gateway dev --demo

.PHONY: build
build: ## Build bin/gateway: static, with its version stamped
	scripts/go.sh build -ldflags '$(LDFLAGS)' -o bin/gateway ./cmd/gateway

.PHONY: dist
dist: ## Build the archives and wheels for Linux and macOS, and the npm archive, in dist/ (needs Python and Node)
	VERSION='$(VERSION)' LDFLAGS='$(LDFLAGS)' scripts/dist.sh '$(DIST)' $(PLATFORMS)

.PHONY: docs
docs: ## Build the manual's site, with search and the SDKs' references, in .cache/docs/site (needs Python and Node)
	@scripts/npm.sh
	@scripts/docs.sh

.PHONY: test
test: build ## Run the unit tests, and the main job through bin/gateway (needs only Go): ONLY="main job" or ONLY=packages
	@scripts/test.sh quick '$(ONLY)'

# Another name for test
.PHONY: test-short
test-short: test

.PHONY: test-all
test-all: ## Run the tests with real servers, browsers and all SDKs (installs what they need): ONLY=stage
	@scripts/test.sh all '$(ONLY)'

# Look for the compile errors of all packages and tests on macOS
.PHONY: darwin-check
darwin-check:
	scripts/go.sh run -ldflags=-w ./test/tools/typecheck darwin/arm64 . bench

.PHONY: test-release
test-release: ## Run the tests that CI has no time for: full sizes, third-party software, a real model, power failures, chaos, recovery times (hours)
	@$(MAKE) --no-print-directory --keep-going -j1 test-long test-infra test-model test-power chaos bench-bounds

# Run the slow suites and the tests with a long form at full size, with the race detector: ONLY=stages
.PHONY: test-long
test-long:
	@scripts/test.sh long '$(ONLY)'

# Test the release archive, the SDKs' packages, the local stack and the failover setups that CI has time for: ONLY=stages
.PHONY: test-setups
test-setups:
	@scripts/test.sh setups '$(ONLY)'

# Test the Python SDK on one interpreter: PYTHON=python3.14
.PHONY: test-python
test-python: deps
	@scripts/npm.sh
	@scripts/python.sh test

# Test against proxies, failover setups and third-party software (installs more): ONLY=regexp
.PHONY: test-infra
test-infra:
	@scripts/test.sh infra '$(ONLY)'

# Test the adapters and the starter against a real model server (installs it; needs micromamba): ONLY=stages
.PHONY: test-model
test-model:
	@scripts/test.sh model '$(ONLY)'

# Simulate power failures of one server and of the Compose stack (needs root and micromamba): CUTS=10 ONLY=regexp
.PHONY: test-power
test-power:
	@test/faults/power/run.sh -run '$(ONLY)' $(if $(CUTS),-cuts $(CUTS))

# Test docker-compose.yml and the image in a copy of the checkout (needs a local Docker engine)
.PHONY: test-compose
test-compose:
	@scripts/go.sh test -tags compose -vet=off -ldflags=-w -count=1 -timeout 1h -v ./test/infra/compose

.PHONY: sim
sim: ## Run the simulation with random seeds: MINUTES=1; or repeat one: SEED=n RUNS=10; FAULTS=a,b WORKLOADS=a,b
	@scripts/go.sh test -vet=off -ldflags=-w -count=1 -timeout 0 -v -run '^TestSimulation$$' ./test/sim \
		$(if $(SEED),-sim.seed=$(SEED) -sim.runs=$(or $(RUNS),10),-sim.minutes=$(or $(MINUTES),1)) -sim.faults='$(FAULTS)' -sim.workloads='$(WORKLOADS)' \
		| { status=1; while IFS= read -r line; do case "$$line" in '=== '* | *'--- PASS'*) continue ;; 'latest seeds:'*) seeds=$$line; continue ;; \
		panic:* | 'fatal error:'*) printf '%s\n' "$$seeds" ;; ok*) status=0 ;; esac; printf '%s\n' "$$line"; done; exit $$status; }

# Run the chaos test: MINUTES=1.25 SEED=1 GATEWAYS=2 NODES=1 (3; 0: embedded) ONLY=regexp
.PHONY: chaos
chaos:
	@MINUTES='$(MINUTES)' SEED='$(SEED)' GATEWAYS='$(GATEWAYS)' NODES='$(NODES)' ONLY='$(ONLY)' test/faults/chaos/run.sh

.PHONY: screenshots
screenshots: ## Retake the screenshots in docs/images
	@BROWSER_PICTURES='$(CURDIR)/docs/images' scripts/test.sh -count=1 -run TestScenarios ./test/browser
	@BROWSER_PICTURES='$(CURDIR)/docs/images' AETHER_TEST_SETUPS=1 scripts/test.sh -count=1 -run TestInstalledPackages/make_dist/'(shop|app)' ./test/packages

# Test the RabbitMQ driver against RabbitMQ 4, in a Debian 13 chroot (root)
.PHONY: test-rabbitmq4
test-rabbitmq4:
	@test/tools/rabbitmq4.sh

.PHONY: check
check: ## Run all checks that a change must pass, as CI does
	@.ci/run

.PHONY: check-quick
check-quick: ## Run the linters, make test and the essential tests on real servers (about 15 minutes)
	@.ci/run quick

# Test the manual's links, the released interfaces, and the main job on two gateways: ONLY=stages
.PHONY: test-essentials
test-essentials:
	@scripts/test.sh essentials '$(ONLY)'

.PHONY: fmt
fmt: ## Format the Go files
	$(LINT) fmt

.PHONY: format-check
format-check:
	@files=$$(gofmt -l $$(git ls-files '*.go')); [ -z "$$files" ] || { echo "not formatted: run make fmt"; echo "$$files"; exit 1; }

.PHONY: vet
vet:
	scripts/go.sh vet ./...
	scripts/go.sh vet -C bench ./...

.PHONY: lint
lint: lint-ts lint-go ## Run the Go and TypeScript linters (the first build takes some minutes)

# Only compile the Go linter
.PHONY: linter
linter:
	$(LINT) version

.PHONY: lint-go
lint-go:
	$(LINT) fmt --diff
	$(LINT) run
	$(LINT_BENCH) run

# Run only the linter and type checks of TypeScript and JavaScript
.PHONY: lint-ts
lint-ts:
	scripts/npm.sh
	node_modules/.bin/biome lint --error-on-warnings
	node_modules/.bin/tsc -p web/sdk --noEmit
	node_modules/.bin/tsc -p examples/app
	node_modules/.bin/tsc -p examples/browser-chat
	node_modules/.bin/tsc -p examples/shop --customConditions source --allowImportingTsExtensions
	node_modules/.bin/tsc -p examples/refund-typescript --customConditions source --noEmit
	node_modules/.bin/tsc -p test/conformance/drivers/typescript

# Check the Python code with ruff and mypy, and its generated modules
.PHONY: python-check
python-check:
	scripts/python.sh lint

.PHONY: generate
generate: ## Generate the Go, TypeScript and Python code from proto/ (needs Node and protoc)
	scripts/generate.sh

# Check that the generated code matches proto/ (needs Node)
.PHONY: generate-check
generate-check:
	scripts/generate-check.sh

.PHONY: console
console: ## Build the console and the browser SDK that the gateway embeds (needs Node)
	scripts/console.sh

# Check that the built console matches its sources (needs Node)
.PHONY: console-check
console-check:
	scripts/console.sh check

# Validate docker-compose.yml with Docker Compose (needs it, or micromamba)
.PHONY: compose-check
compose-check:
	scripts/compose-check.sh

# Check the GitHub workflows
.PHONY: workflow-check
workflow-check:
	scripts/go.sh tool -modfile=tools/ci.mod actionlint

# Look for known vulnerabilities in the Go code that the gateway and the Go SDK call (needs vuln.go.dev)
.PHONY: vuln-check
vuln-check:
	scripts/go.sh tool -modfile=tools/ci.mod govulncheck ./cmd/... ./client/...

.PHONY: tidy-check
tidy-check:
	go mod tidy -diff
	go mod verify
	go mod tidy -C bench -diff

.PHONY: fuzz
fuzz: ## Run each fuzz test for FUZZTIME (10s)
	@test/tools/fuzz.sh $(FUZZTIME)

# The packages that decide whether confirmed work is kept, repeated or shown. docs/internals/mutation.md has their standard.
GUARDED_PACKAGES = $(addprefix internal/,router/keeper router/deadletter router/retry router/dedup router/backlog \
	task/writer task/access task/machine acl acl/policy)
GUARDED_CODE = $(filter-out %_test.go,$(wildcard $(addsuffix /*.go,$(GUARDED_PACKAGES)) client/agent/state*.go))

.PHONY: mutate
ifdef GUARDED
mutate: ONLY = $(GUARDED_CODE)
mutate: COUNT = 1000000
else
mutate: THEN = ./test/sim/...
endif
mutate: ## Plant faults in the Go code, and list those that no test catches: SINCE=commit ONLY="path file:line" COUNT=25 SEED=1 THEN=packages GUARDED=1
	@scripts/go.sh run -ldflags=-w ./test/tools/mutate -since '$(SINCE)' -then '$(THEN)' $(if $(GUARDED),-guarded) $(if $(COUNT),-count '$(COUNT)') $(if $(SEED),-seed '$(SEED)') $(ONLY)

# Test rings, fair queues and tracked sends against their models: 5 seeds, a million steps each
.PHONY: model
model:
	@AETHER_TEST_LONG=1 scripts/test.sh -count=1 -run '^TestModel$$' ./internal/router/delivery/...

.PHONY: bench
bench: ## Write bench/report.md (about 90 minutes, on an idle machine); QUICK=1: 6 minutes; CELLS=a,b SYSTEMS=a,b: only print those
	scripts/go.sh run -C bench . $(if $(QUICK),-quick,-full) $(if $(CELLS)$(SYSTEMS),-cells '$(CELLS)' -systems '$(SYSTEMS)',-report report.md)

# Check recovery times and latencies on real servers (needs an idle machine): ONLY=stages
.PHONY: bench-bounds
bench-bounds:
	@scripts/test.sh bounds '$(ONLY)'

# Stream 200 answers through `serve`, and check that disk, memory, goroutines and descriptors level off: MINUTES=30
.PHONY: soak
soak:
	scripts/go.sh run -C bench . -soak $(or $(MINUTES),30)m

# Serve ever new customers with the template app on two gateways, and check that only their own data grows: CUSTOMERS=12000 MINUTES=20
.PHONY: year
year:
	@AETHER_TEST_STRICT=1 scripts/go.sh test -tags year -vet=off -ldflags=-w -count=1 -timeout 0 -v -run '^TestAppHasAGoodYear$$' ./test/packages \
		-year.customers $(or $(CUSTOMERS),12000) -year.length $(or $(MINUTES),20)m

# Print and check the statements, rows, blocks and bytes that stored calls cost, with up to ten times CALLS calls
.PHONY: storage-costs
storage-costs:
	@AETHER_TEST_INFRA=1 AETHER_TEST_LONG=1 scripts/go.sh test -vet=off -ldflags=-w -count=1 -timeout 30m -v -run 'TestCostOf' ./internal/store/tables -calls $(or $(CALLS),50000)

.PHONY: deps
deps: ## Install the test dependencies: C compiler, RabbitMQ, PostgreSQL, Redis, HAProxy, Python with gRPC, Chromium
	@scripts/deps.sh

.PHONY: clean
clean: ## Remove build output
	rm -rf bin dist web/*/dist .cache/tests
