# `make run` starts ClusterLab, and `make test` tests it. Both need only Python 3.14.
# Browser tests need Chromium. `make test` installs it if it can, and otherwise reports them as skipped.
PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
PYTEST := $(BIN)/python -m pytest --dist=loadgroup --no-loadscope-reorder
# tests/scheduler.py chooses the number of workers, and tests/lanes.py has the lanes.
PARALLEL := -n auto --durations=12 $(if $(LANE),--lane $(LANE))
ARGS ?=
RESOLUTION := --universal --python-version 3.14
LOCK := --quiet $(RESOLUTION) --no-annotate --no-emit-index-url --no-emit-find-links

# ClusterLab runs as several processes. Without cached bytecode, each one would compile every module again.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: run run-python run-browser run-bytecode dev quick test test-system test-setup durations
.PHONY: test-fast test-pages test-chromium test-bytecode
.PHONY: check check-python check-browser fix fuzz bench compare golden gallery lessons lock soak

run: export CLUSTERLAB_BEGUN := $(shell date +%s)
run:
	@$(MAKE) --no-print-directory -j3 run-python run-browser run-bytecode
	@$(BIN)/python -m tools.vendor
	@exec $(BIN)/python manage.py up

run-python:
	@$(PYTHON) tools/environment.py requirements.txt
	@$(BIN)/python -m tools.words

# These two only get a head start while the Python packages download. `run` repeats whatever fails here
# and reports the error.
run-browser:
	@$(PYTHON) -m tools.vendor --system-node 2>/dev/null || true

run-bytecode:
	@$(PYTHON) -m compileall -qq simulation clusterlab >/dev/null 2>&1 || true

dev:
	@$(PYTHON) tools/environment.py requirements-dev.txt

quick: test

test: dev
	@$(MAKE) --no-print-directory -j3 test-fast
ifeq ($(ARGS),)
	@echo "Left out: the slow tests, including every lesson's playthrough, most browser tests, Firefox, WebKit,"
	@echo "Postgres, real clients, the LMS, backups and failovers. To run them: make test-system"
endif

test-fast: test-pages test-chromium test-bytecode
	$(PYTEST) $(or $(ARGS),$(PARALLEL) -m "not slow and not soak")

test-system: dev
	@$(MAKE) --no-print-directory -j3 test-pages test-setup run-bytecode
	$(PYTEST) -m "slow and not soak" $(or $(ARGS),$(PARALLEL))

test-pages:
	$(BIN)/python -m tools.words
	$(BIN)/python -m tools.vendor

test-chromium:
	@$(BIN)/python -m tools.machine --only-chromium

test-setup: dev
	@$(BIN)/python -m tools.machine

# Otherwise each worker would compile the same modules at the same time. The real run reports any errors.
test-bytecode: run-bytecode
	@$(if $(ARGS),true,$(PYTEST) --collect-only >/dev/null 2>&1 || true)

durations:
	$(BIN)/python -m tests.scheduler

check: dev
	@$(MAKE) --no-print-directory --keep-going -j2 check-python check-browser

check-python:
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/lint-imports
	$(BIN)/mypy
	$(BIN)/python -m tools.words --check

check-browser:
	$(BIN)/python -m tools.lint_js

golden: dev
	$(BIN)/python -m pytest tests/scenarios --golden $(ARGS)

lessons: dev
	@$(BIN)/python -m clusterlab.lessons.prove $(ARGS)

compare: dev
	@$(BIN)/python -m tests.real $(ARGS)

gallery: dev
	@$(BIN)/python -m tools.words
	@$(BIN)/python -m tools.vendor
	@$(BIN)/python -m tools.gallery $(ARGS)

fuzz: dev
	@$(BIN)/python -m tests.fuzz $(ARGS)

soak: dev
	$(BIN)/python -m tools.words
	$(BIN)/python -m tools.vendor
	$(if $(ARGS),,$(PYTEST) -n 2 -m soak)
	@$(BIN)/python -m tests.soak $(ARGS)

bench: dev
	@$(BIN)/python -m tools.vendor
	@$(BIN)/python -m tools.bench $(ARGS)

fix: dev
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .
	$(BIN)/python -m tools.lint_js --format

# The .in files list direct dependencies, and the .txt files pin every package. Dependabot reads the
# options from each file's header. uv's own header could also name a private index.
lock: export UV_CUSTOM_COMPILE_COMMAND = make lock (uv pip compile $(RESOLUTION))
lock: dev
	@$(BIN)/pip install --quiet --disable-pip-version-check uv
	$(BIN)/uv pip compile $(LOCK) requirements.in --output-file requirements.txt
	$(BIN)/uv pip compile $(LOCK) requirements-dev.in --constraints requirements.txt --output-file requirements-dev.txt
	$(BIN)/uv pip compile $(LOCK) tests/lms/requirements.in --output-file tests/lms/requirements.txt
	$(BIN)/python -m pytest -q tests/tools/test_prebuilt_packages.py
