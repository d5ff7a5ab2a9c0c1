# `make lab` opens the course and `make test` runs the checks. Both install what they need.
VENV ?= .venv
BIN := $(VENV)/bin
PYTHON ?= $(firstword $(foreach name,python3 python3.14 python3.13 python3.12 python3.11,\
	$(shell $(name) -c 'import sys; sys.version_info >= (3, 11) and print("$(name)")' 2>/dev/null)) python3)
START = $(PYTHON) start.py --venv $(VENV)
# The tests start hundreds of processes, each of which would recompile the package without cached bytecode.
unexport PYTHONDONTWRITEBYTECODE
# `.ci/run` installs kubectl and Helm here.
export PATH := $(CURDIR)/build/clients/bin:$(PATH)
NOTEBOOKS := $(sort $(wildcard notebooks/*.ipynb notebooks/*/*.ipynb))
NBVAL := -n auto --dist loadscope --nbval --nbval-current-env
# No function here has a cyclomatic complexity above 20. The simulator is exempt, because it follows upstream's branches.
PLAIN_PACKAGES := $(addprefix k8scourse/,analysis course grading views widgets)
BENCHMARKS := lessons opening attempts diagnosis startup nbgrader simulator picture finale incident images grading reconciliation spreading editor autoscaling

.PHONY: help lab dev test test-slow test-long check lessons lite site-test lite-check first-task newest-jupyterlab binder-check lint types format figures pictures lock docs fuzz transfer parity bench clean

help:
	@echo "make lab         open the course in JupyterLab"
	@echo "make test        run lint, the fast tests, all notebooks and solutions, and one browser journey"
	@echo "make test-slow   run the rest of what CI runs: types, slow tests, browser tests"
	@echo "make test-long   run the tests that CI leaves to the weekly workflow"
	@echo "make check       run the quick checks: lint, conformance, public API"
	@echo "make lessons     run the changed lessons, write links and tables, validate the changed tasks"
	@echo "make format      format the sources"
	@echo "make lock        update constraints.txt and Binder's list (UPGRADE=1 for newer versions)"
	@echo "make figures     render the diagrams from their Graphviz sources (needs Node.js)"
	@echo "make pictures    take the screenshots for the README, the widget gallery and the lessons"
	@echo "make lite        build the static site, with the documentation, in dist/lite"
	@echo "make site-test   solve a task on the static site, as the Pages workflow does before it publishes"
	@echo "make lite-check  run every chapter on the static site"
	@echo "make first-task  solve the first task in Firefox (LEARNER_PYTHON chooses the Python that runs the course)"
	@echo "make newest-jupyterlab  run the extension's browser tests with the latest release of JupyterLab"
	@echo "make binder-check  build Binder's environment from the last commit, and solve tasks in it"
	@echo "make docs        build the documentation in dist/docs"
	@echo "make fuzz        run the long property tests"
	@echo "make transfer    run the chapters with real bash and kubectl (REAL=kubeconfig also checks the manifests)"
	@echo "make bench       run the benchmarks"
	@echo "make clean       remove the environment and the build outputs"
	@echo "Set PYTHON, CHROMIUM or VENV to override the defaults."

lab:
	@$(START)

dev:
	@$(START) --install test

test: dev
	@$(BIN)/python tools/run_checks.py fast

test-slow: dev
	@$(BIN)/python tools/run_checks.py slow

# The lessons run again here, in kernels that import the course themselves.
test-long: dev
	@$(BIN)/python -m pytest -n auto --dist loadgroup -m long $(PYTEST)
	@$(BIN)/python -m pytest $(NBVAL) $(NOTEBOOKS)

check: lint
	@$(BIN)/python -m pytest -q -n auto --dist worksteal tests/conformance tests/cluster tests/test_public_api.py $(PYTEST)

lessons: dev
	@$(BIN)/python tools/update_lessons.py $(if $(ALL),--all) $(if $(SINCE),--since $(SINCE))

lint: dev
	@$(BIN)/ruff check --quiet .
	@$(BIN)/ruff format --quiet --check .
	@$(BIN)/lint-imports >/dev/null || $(BIN)/lint-imports
	@found=$$($(BIN)/radon cc --min D --show-complexity $(PLAIN_PACKAGES)) && [ -z "$$found" ] || \
		{ echo "$$found"; echo "These functions have a complexity above 20. Give their steps names of their own."; exit 1; }
	@$(BIN)/python tools/lint_js.py

types: dev
	@$(BIN)/pyright --pythonpath $(BIN)/python
	@$(BIN)/python tools/lint_js.py --types

format: dev
	@$(BIN)/ruff check --quiet --fix .
	@$(BIN)/ruff format --quiet .
	@$(BIN)/python tools/lint_js.py --write

figures: dev
	@node js/figures.mjs notebooks/figures/*.dot docs/images/*.dot

pictures: dev
	@$(BIN)/python tools/readme_pictures.py
	@$(BIN)/python tools/widget_gallery.py
	@$(BIN)/python tools/lesson_stills.py

lock:
	@PATH="$(BIN):$$PATH" uv pip compile pyproject.toml --all-extras --group build --group binder --universal --python-version 3.11 \
		--generate-hashes --no-annotate --quiet --custom-compile-command "make lock" --output-file constraints.txt $(if $(UPGRADE),--upgrade)
	@PATH="$(BIN):$$PATH" uv pip compile pyproject.toml --extra notebook --group binder --constraints constraints.txt \
		--python-platform x86_64-manylinux_2_35 --python-version $$(sed s/python-// binder/runtime.txt) \
		--generate-hashes --no-annotate --quiet --custom-compile-command "make lock" --output-file binder/requirements.txt

lite:
	@$(START) --install grading,lite,docs
	@$(BIN)/python tools/build_site.py

site-test: dev
	@$(BIN)/python -m pytest tests/browser/test_site.py $(PYTEST)

lite-check: dev
	@$(BIN)/python tools/find_browser.py >/dev/null
	@K8SCOURSE_CHAPTERS=all $(BIN)/python -m pytest tests/browser/test_site.py tests/browser/test_chapters.py $(PYTEST)

first-task: dev
	@$(PYTHON) start.py --venv build/learner --remove
	@$(or $(LEARNER_PYTHON),$(PYTHON)) start.py --venv build/learner --install notebook,grading
	@K8SCOURSE_LEARNER_VENV="$(CURDIR)/build/learner" $(BIN)/python -m pytest tests/browser/test_firefox.py $(PYTEST)

newest-jupyterlab: dev
	@$(PYTHON) start.py --venv build/newest --install test
	@$(BIN)/uv pip install --quiet --python build/newest/bin/python --upgrade-package jupyterlab jupyterlab
	@build/newest/bin/python -m pytest -m "not long" tests/browser/test_journey.py tests/browser/test_window.py $(PYTEST)

binder-check: dev
	@tools/replay_binder.sh build/binder
	@CI=true K8SCOURSE_BINDER="$(CURDIR)/build/binder" $(BIN)/python -m pytest -rP \
		tests/browser/test_assignment.py::test_work_survives_a_new_server_and_a_corrected_file tests/browser/test_journey.py $(PYTEST)

docs:
	@$(START) --install test,docs
	@NO_MKDOCS_2_WARNING=1 $(BIN)/python -m mkdocs build --strict && echo "The documentation is in dist/docs."

fuzz: dev
	@$(BIN)/python -m pytest -n auto --hypothesis-profile=fuzz --timeout=0 tests/properties $$(grep -rl 'tests.effort import examples' tests --include='*.py') $(PYTEST)
	@HOSTILE_NOTEBOOKS=10000 $(BIN)/python -m pytest tests/grading/test_hostile.py --timeout=0 $(PYTEST)
	@HOSTILE_DOWNLOADS=300 $(BIN)/python -m pytest tests/grading/test_download_fuzz.py --timeout=0 $(PYTEST)
	@$(BIN)/python -m tests.kube.etcd.raft.fuzz 100000
	@$(BIN)/python -m k8scourse task check exercises
	@$(BIN)/python tools/exercise_notebooks.py build/exercises
	@$(BIN)/python -m pytest $(NBVAL) build/exercises

transfer: dev
	@$(BIN)/python tools/check_transfer.py $(if $(REAL),--kubeconfig $(REAL))

parity: dev
	@$(BIN)/python tools/parity_scenarios.py $(REAL) --write; found=$$?; [ $$found -le 1 ] && $(BIN)/python tools/parity.py $(firstword $(REAL)) --write && exit $$found

bench: dev
	@missed=0; for name in $(BENCHMARKS); do echo "== $$name"; $(BIN)/python -m benchmarks.$$name || missed=1; done; exit $$missed

clean:
	@$(START) --remove
	@rm -rf build dist js/node_modules js/lab-types/node_modules lite/node_modules k8scourse/widgets/static k8scourse/kube/kinds/data/descriptions.json.gz
	@rm -rf .pytest_cache .ruff_cache .import_linter_cache .hypothesis
