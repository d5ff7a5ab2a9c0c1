# `make lab` opens the course and `make test` runs the checks. Both install what they need.
VENV ?= .venv
# The first Python that the course supports. If there is none, start.py says which to install.
ifndef PYTHON
PYTHON := $(or $(shell for python in python3 python3.15 python3.14; do \
	$$python -c 'import start; start.check_python()' 2>/dev/null && echo $$python && break; done),python3)
endif
START = $(PYTHON) start.py --venv $(VENV)
# After `pip install -e ".[test]"`, the checks use that environment and install no Python packages.
OWN_PYTHON = $(shell for python in "$(PYTHON)" "$(VENV)/bin/python"; do \
	"$$python" tools/checks/own_environment.py 2>/dev/null | grep . && break; done)
RUN = "$(or $(OWN_PYTHON),$(VENV)/bin/python)"
LINT_IMPORTS = $(RUN) -c 'from importlinter.cli import lint_imports_command; lint_imports_command()'
# The tests start hundreds of processes, each of which would recompile the package without cached bytecode.
unexport PYTHONDONTWRITEBYTECODE
# `.ci/run` installs kubectl and Helm here.
export PATH := $(CURDIR)/build/clients/bin:$(PATH)
# No function here has a cyclomatic complexity above 20. The simulator is exempt, because it follows upstream's branches.
PLAIN_PACKAGES := $(addprefix k8scourse/,analysis authoring checking content course grading publishing tasks views widgets)
BENCHMARKS := waits growth status what_if decisions tasks "opening lab" "lessons lab" "nbgrader 30"

.PHONY: help lab dev check test ci release-check nightly lessons lite lint types messages format figures pictures lock wheel dist book docs transfer slips parity bench clean

help:
	@echo "make lab         open the course in JupyterLab"
	@echo "make check       run lint, and the fast tests that your changes can break"
	@echo "make test        run lint, the fast tests, all notebooks and solutions, and one browser journey"
	@echo "make release-check"
	@echo "                 run a sample of the tests that .ci/run leaves out, and build the guides"
	@echo "make nightly     run the fuzzers, the other platforms and the benchmarks (ONLY=fuzz for one part)"
	@echo "make lessons     run the changed lessons, write links and tables, validate the changed tasks"
	@echo "make types       check the types of the Python, the JavaScript and the messages between them"
	@echo "make messages    derive the page's types after changing k8scourse/messages"
	@echo "make format      format the sources"
	@echo "make lock        update constraints.txt and Binder's list (UPGRADE=1 for newer versions)"
	@echo "make figures     render the diagrams from their Graphviz sources (needs Node.js)"
	@echo "make pictures    take the screenshots for the README, the widget gallery and the lessons"
	@echo "make wheel       build the wheel, which installs without Node.js, in dist"
	@echo "make dist        build the sdist for a release, and the wheel from it"
	@echo "make lite        build the static site, with the book and the guides, in dist/lite"
	@echo "make book        build the course as a book in dist/book"
	@echo "make docs        build the book, and the guides in dist/docs"
	@echo "make transfer    run the chapters with real bash and kubectl (REAL=kubeconfig also checks the manifests)"
	@echo "make slips       run the lessons' commands with beginners' slips, beside a real kubectl (SEED=2 draws others)"
	@echo "make bench       run the main benchmarks, in about half an hour"
	@echo "make clean       remove the environment and the build outputs"
	@echo "Set PYTHON, CHROMIUM or VENV to override the defaults."

lab:
	@$(START)

dev:
	@$(if $(OWN_PYTHON),$(RUN) -m tools.build.bundle,$(START) --install test)

check: dev
	@$(RUN) -m tools.checks.run check --since "$(SINCE)"

test: dev
	@$(RUN) -m tools.checks.run test

# What `.ci/run` adds to `make test`, after it has installed the programs that these tests need.
ci: dev
	@$(RUN) -m tools.checks.run ci

BEYOND_CI = PYTHON="$(PYTHON)" $(RUN) -m tools.checks.run $(if $(SEED),--seed $(SEED)) $(if $(ALL),--all)

release-check: dev
	@$(BEYOND_CI) release $(ONLY)

nightly: dev
	@$(BEYOND_CI) nightly $(ONLY)

lessons: dev
	@$(RUN) -m tools.lessons.update $(if $(ALL),--all) $(if $(SINCE),--since $(SINCE))

lint: dev
	@$(RUN) -m ruff check --quiet .
	@$(RUN) -m ruff format --quiet --check .
	@$(LINT_IMPORTS) >/dev/null || $(LINT_IMPORTS)
	@found=$$($(RUN) -m radon cc --min D --show-complexity $(PLAIN_PACKAGES)) && [ -z "$$found" ] || \
		{ echo "$$found"; echo "These functions have a complexity above 20. Give their steps names of their own."; exit 1; }
	@$(RUN) -m tools.checks.lint_js

messages: dev
	@$(RUN) -m tools.generate.message_types

types: dev
	@$(RUN) -m tools.generate.message_types --check
	@$(RUN) -m pyright --pythonpath $(RUN)
	@$(RUN) -m tools.checks.lint_js --types

format: dev
	@$(RUN) -m ruff check --quiet --fix .
	@$(RUN) -m ruff format --quiet .
	@$(RUN) -m tools.checks.lint_js --write

figures: dev
	@node js/figures.mjs notebooks/figures/*.dot

pictures: dev
	@$(RUN) -m tools.screenshots.readme
	@$(RUN) -m tools.screenshots.widget_gallery
	@$(RUN) -m tools.screenshots.lessons
	@$(RUN) -m tools.screenshots.experiments
	@$(RUN) -m tools.screenshots.class_page

# It does not depend on `dev`, which cannot install a changed requirement before it is locked.
lock:
	@$(RUN) -m tools.generate.lock $(if $(UPGRADE),--upgrade)

wheel: dev
	@$(RUN) -m uv build --wheel --build-constraint constraints.txt --out-dir dist

dist: dev
	@$(RUN) -m uv build --build-constraint constraints.txt --out-dir dist

lite:
	@$(START) --install lite,docs
	@$(VENV)/bin/python -m tools.build.static_site

book:
	@$(START) --install test,docs
	@$(VENV)/bin/python -m tools.build.book

docs: book
	@NO_MKDOCS_2_WARNING=1 $(VENV)/bin/python -m mkdocs build --strict && echo "The guides are in dist/docs."

transfer: dev
	@$(RUN) -m tools.parity.transfer $(if $(REAL),--kubeconfig $(REAL))

slips: dev
	@$(RUN) -m tools.parity.slips $(if $(SEED),--seed $(SEED))

parity: dev
	@$(RUN) -m tools.parity.scenarios $(REAL) --write; found=$$?; [ $$found -le 1 ] && $(RUN) -m tools.parity.responses $(firstword $(REAL)) --write && exit $$found

bench: dev
	@missed=0; for name in $(BENCHMARKS); do echo "== $$name"; $(RUN) -m benchmarks.$$name || missed=1; done; exit $$missed

clean:
	@$(START) --remove
	@rm -rf build dist js/node_modules js/*/node_modules lite/node_modules k8scourse/widgets/static k8scourse/kube/kinds/data/descriptions.json.gz
	@rm -rf .pytest_cache .ruff_cache .import_linter_cache .hypothesis
