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
test: build ## Run the tests without a build tag, and the main job through bin/gateway (needs only Go)
	@scripts/test.sh test '' ''

.PHONY: check
check: ## Run all checks that a change must pass, as CI does (installs what they need); or only some stages: ONLY=regexp
	@$(if $(ONLY),scripts/test.sh check '$(ONLY)' '',.ci/run)

.PHONY: release-check
release-check: ## Run one part of the tests that CI has no time for: PART=name; without it, list the parts
	@scripts/test.sh release-check '$(ONLY)' '$(PART)'

.PHONY: sim
sim: ## Run the simulation with random seeds: MINUTES=1; or repeat one: SEED=n RUNS=10; FAULTS=a,b WORKLOADS=a,b
	@scripts/go.sh test -tags integration -vet=off -ldflags=-w -count=1 -timeout 0 -v -run '^TestSimulation$$' ./test/sim \
		$(if $(SEED),-sim.seed=$(SEED) -sim.runs=$(or $(RUNS),10),-sim.minutes=$(or $(MINUTES),1)) -sim.faults='$(FAULTS)' -sim.workloads='$(WORKLOADS)' \
		| { status=1; while IFS= read -r line; do case "$$line" in '=== '* | *'--- PASS'*) continue ;; 'latest seeds:'*) seeds=$$line; continue ;; \
		panic:* | 'fatal error:'*) printf '%s\n' "$$seeds" ;; ok*) status=0 ;; esac; printf '%s\n' "$$line"; done; exit $$status; }

.PHONY: screenshots
screenshots: deps ## Retake the screenshots in docs/images
	@scripts/npm.sh
	@scripts/python.sh install >/dev/null
	@BROWSER_PICTURES='$(CURDIR)/docs/images' scripts/go.sh test -tags integration -count=1 -timeout 20m -run TestScenarios ./test/browser
	@BROWSER_PICTURES='$(CURDIR)/docs/images' scripts/go.sh test -tags integration,release -count=1 -timeout 20m -run TestInstalledPackages/make_dist/'(shop|app)' ./test/packages

.PHONY: fmt
fmt: ## Format the Go files
	$(LINT) fmt

.PHONY: lint
lint: lint-ts lint-python lint-go ## Run the linters and type checks of all three languages (the first build takes some minutes)

.PHONY: lint-go
lint-go:
	@files=$$(gofmt -l $$(git ls-files '*.go')); [ -z "$$files" ] || { echo "not formatted: run make fmt"; echo "$$files"; exit 1; }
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
	node_modules/.bin/tsc -p bench/typescript

# Check the Python code with ruff and mypy, and its generated modules
.PHONY: lint-python
lint-python:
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
GUARDED_CODE = $(filter-out %_test.go,$(wildcard $(addsuffix /*.go,$(GUARDED_PACKAGES)) client/agent/state*.go client/internal/jsonfields/fields.go))

.PHONY: mutate
ifdef GUARDED
mutate: ONLY = $(GUARDED_CODE)
mutate: COUNT = 1000000
else
mutate: THEN = ./test/sim/...
endif
mutate: ## Plant faults in the Go code, and list those that no test catches: SINCE=commit ONLY="path file:line" COUNT=25 SEED=1 THEN=packages GUARDED=1
	@scripts/go.sh run -ldflags=-w ./test/tools/mutate -since '$(SINCE)' -then '$(THEN)' $(if $(GUARDED),-guarded) $(if $(COUNT),-count '$(COUNT)') $(if $(SEED),-seed '$(SEED)') $(ONLY)

.PHONY: bench
bench: ## Write bench/report.md (about 90 minutes, on an idle machine); QUICK=1: 6 minutes; CELLS=a,b SYSTEMS=a,b: only print those
	scripts/go.sh run -C bench . $(if $(QUICK),-quick,-full) $(if $(CELLS)$(SYSTEMS),-cells '$(CELLS)' -systems '$(SYSTEMS)',-report report.md)

# Stream 200 answers through `serve`, and check that disk, memory, goroutines and descriptors level off: MINUTES=30
.PHONY: soak
soak:
	scripts/go.sh run -C bench . -soak $(or $(MINUTES),30)m

.PHONY: deps
deps: ## Install the test dependencies: C compiler, RabbitMQ, PostgreSQL, Redis, HAProxy, Python with gRPC, Chromium
	@scripts/deps.sh

.PHONY: clean
clean: ## Remove build output
	rm -rf bin dist web/*/dist .cache/tests
