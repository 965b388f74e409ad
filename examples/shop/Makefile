.PHONY: run serve test install

# Runs a demo for this machine, with sample data and without passwords.
run: install
	@exec .venv/bin/python run.py --demo

# Runs the app in production.
serve: install
	@exec .venv/bin/python run.py

test: .venv/.installed
	.venv/bin/python -m pytest -q

install: .venv/.installed build/main.js

.venv/bin/python:
	python3 -m venv .venv

# The gateway's packages are in no registry, where a stranger could publish under their names.
# So pip and npm take them only from the directory "packages".
.venv/.installed: requirements.txt packages/aether_gateway-*.whl packages/aether_gateway_server-*.whl | .venv/bin/python
	.venv/bin/python -m pip install --quiet --no-index --no-deps --force-reinstall --find-links packages aether-gateway-server packages/aether_gateway-*.whl
	.venv/bin/python -m pip install --quiet --no-compile -r requirements.txt "$$(ls packages/aether_gateway-*.whl)[pydantic-ai]"
	touch $@

node_modules/.installed: package.json packages/aether-gateway-sdk-*.tgz
	npm install --no-audit --no-fund --loglevel=error ./packages/aether-gateway-sdk-*.tgz
	touch $@

build/main.js: node_modules/.installed web/*
	node_modules/.bin/esbuild web/main.tsx web/style.css web/index.html --loader:.html=copy --bundle --minify --format=esm --outdir=build --log-level=warning

packages/%:
	@echo '$@ is missing. Run "make dist" in the checkout of the gateway, and copy the file from dist into packages.' >&2; exit 1
