# `make lab` opens the course and `make test` runs the checks. Both install what they need.
VENV ?= .venv
BIN := $(VENV)/bin
PYTHON ?= $(firstword $(foreach name,python3 python3.15 python3.14 python3.13 python3.12 python3.11,\
	$(shell $(name) -c 'import sys; sys.version_info >= (3, 11) and print("$(name)")' 2>/dev/null)) python3)
START = $(PYTHON) start.py --venv $(VENV)
# The tests start hundreds of processes, each of which would recompile the package without cached bytecode.
unexport PYTHONDONTWRITEBYTECODE
# `.ci/run` installs kubectl and Helm here.
export PATH := $(CURDIR)/build/clients/bin:$(PATH)
# No function here has a cyclomatic complexity above 20. The simulator is exempt, because it follows upstream's branches.
PLAIN_PACKAGES := $(addprefix k8scourse/,analysis course grading views widgets)
BENCHMARKS := lessons opening attempts diagnosis startup nbgrader simulator picture finale slowest incident images grading grade_audit spreading editor experiments autoscaling status

.PHONY: help lab dev check test ci nightly lessons lite lint types format figures pictures lock docs transfer parity bench clean

help:
	@echo "make lab         open the course in JupyterLab"
	@echo "make check       run lint and the tests nearest to your changes, in about two minutes"
	@echo "make test        run lint, the fast tests, all notebooks and solutions, and one browser journey"
	@echo "make nightly     run everything that .ci/run leaves out (ONLY=fuzz for one part)"
	@echo "make lessons     run the changed lessons, write links and tables, validate the changed tasks"
	@echo "make format      format the sources"
	@echo "make lock        update constraints.txt and Binder's list (UPGRADE=1 for newer versions)"
	@echo "make figures     render the diagrams from their Graphviz sources (needs Node.js)"
	@echo "make pictures    take the screenshots for the README, the widget gallery and the lessons"
	@echo "make lite        build the static site, with the documentation, in dist/lite"
	@echo "make docs        build the documentation in dist/docs"
	@echo "make transfer    run the chapters with real bash and kubectl (REAL=kubeconfig also checks the manifests)"
	@echo "make bench       run the benchmarks"
	@echo "make clean       remove the environment and the build outputs"
	@echo "Set PYTHON, CHROMIUM or VENV to override the defaults."

lab:
	@$(START)

dev:
	@$(START) --install test

check: dev
	@$(BIN)/python -m tools.checks.run check --since "$(SINCE)" $(if $(BUDGET),--seconds $(BUDGET))

test: dev
	@$(BIN)/python -m tools.checks.run test

# `.ci/run` calls this after it has installed the programs that the tests need.
ci: dev
	@$(BIN)/python -m tools.checks.run ci --since "$(SINCE)"

nightly: dev
	@BIN="$(BIN)" PYTHON="$(PYTHON)" tools/checks/nightly.sh $(ONLY)

lessons: dev
	@$(BIN)/python -m tools.lessons.update $(if $(ALL),--all) $(if $(SINCE),--since $(SINCE))

lint: dev
	@$(BIN)/ruff check --quiet .
	@$(BIN)/ruff format --quiet --check .
	@$(BIN)/lint-imports >/dev/null || $(BIN)/lint-imports
	@found=$$($(BIN)/radon cc --min D --show-complexity $(PLAIN_PACKAGES)) && [ -z "$$found" ] || \
		{ echo "$$found"; echo "These functions have a complexity above 20. Give their steps names of their own."; exit 1; }
	@$(BIN)/python -m tools.checks.lint_js

types: dev
	@$(BIN)/pyright --pythonpath $(BIN)/python
	@$(BIN)/python -m tools.checks.lint_js --types

format: dev
	@$(BIN)/ruff check --quiet --fix .
	@$(BIN)/ruff format --quiet .
	@$(BIN)/python -m tools.checks.lint_js --write

figures: dev
	@node js/figures.mjs notebooks/figures/*.dot docs/images/*.dot

pictures: dev
	@$(BIN)/python -m tools.screenshots.readme
	@$(BIN)/python -m tools.screenshots.widget_gallery
	@$(BIN)/python -m tools.screenshots.lessons
	@$(BIN)/python -m tools.screenshots.experiments

lock:
	@PATH="$(BIN):$$PATH" uv pip compile pyproject.toml --all-extras --group build --group binder --universal --python-version 3.11 \
		--generate-hashes --no-annotate --quiet --custom-compile-command "make lock" --output-file constraints.txt $(if $(UPGRADE),--upgrade)
	@PATH="$(BIN):$$PATH" uv pip compile pyproject.toml --extra notebook --group binder --constraints constraints.txt \
		--python-platform x86_64-manylinux_2_35 --python-version $$(sed s/python-// binder/runtime.txt) \
		--generate-hashes --no-annotate --quiet --custom-compile-command "make lock" --output-file binder/requirements.txt

lite:
	@$(START) --install grading,lite,docs
	@$(BIN)/python -m tools.build.static_site

docs:
	@$(START) --install test,docs
	@NO_MKDOCS_2_WARNING=1 $(BIN)/python -m mkdocs build --strict && echo "The documentation is in dist/docs."

transfer: dev
	@$(BIN)/python -m tools.parity.transfer $(if $(REAL),--kubeconfig $(REAL))

parity: dev
	@$(BIN)/python -m tools.parity.scenarios $(REAL) --write; found=$$?; [ $$found -le 1 ] && $(BIN)/python -m tools.parity.responses $(firstword $(REAL)) --write && exit $$found

bench: dev
	@missed=0; for name in $(BENCHMARKS); do echo "== $$name"; $(BIN)/python -m benchmarks.$$name || missed=1; done; exit $$missed

clean:
	@$(START) --remove
	@rm -rf build dist js/node_modules js/*/node_modules lite/node_modules k8scourse/widgets/static k8scourse/kube/kinds/data/descriptions.json.gz
	@rm -rf .pytest_cache .ruff_cache .import_linter_cache .hypothesis
