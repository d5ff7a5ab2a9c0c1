#!/usr/bin/env bash
# Runs one step of `make release-check` or `make nightly`. tiers.py lists the steps, and sets these variables:
# RUN is the Python with the tests' packages. Everything would take many hours, so SEED draws a sample, unless ALL is set.
# The Makefile sets PYTHON, which creates environments.
set -eu
cd "$(dirname "$0")/../.."

pytest() {
	"$RUN" -m pytest "$@"
}

nbval() {
	pytest -n auto --dist loadscope --nbval --nbval-current-env -W error --timeout=180 --ignore=notebooks/files "$@"
}

# Runs pytest, and begins no test after the minutes in the first argument.
pytest_for() {
	local minutes=$1
	[ -z "${ALL:-}" ] || minutes=inf
	pytest -q -p tools.checks.sampling --sample-seed="$SEED" --sample-minutes="$minutes" "${@:2}"
}

# Prints as many of the other arguments as the first one says.
draw() {
	local count=$1
	[ -z "${ALL:-}" ] || count=$(($# - 1))
	"$RUN" -c 'import random, sys; seed, count, *names = sys.argv[1:]; print(*random.Random(seed).sample(names, int(count)))' \
		"$SEED" "$count" "${@:2}"
}

run_step() {
	case "$1" in
	notebooks)
		nbval notebooks # Unlike in `make test`, the kernels import the course themselves.
		"$RUN" -m tools.lessons.exercise_notebooks build/exercises
		nbval -p no:k8scourse build/exercises # Compare with the stored outputs.
		;;
	coverage)
		"$RUN" -m tools.checks.run coverage
		;;
	properties)
		K8SCOURSE_FUZZ_SEED=$SEED pytest_for 8 -n auto --maxschedchunk=1 -m "not long" --timeout=0 \
			--hypothesis-profile=fuzz --hypothesis-seed="$SEED" tests/properties \
			$(grep -rlE 'tests.support.effort import.* (examples|seeds)' tests --include='test_*.py')
		;;
	raft)
		K8SCOURSE_FUZZ_SEED=$SEED "$RUN" -m tests.support.raft.fuzz 3000
		;;
	mutants)
		"$RUN" -m k8scourse task check $(draw 4 exercises/*/*/exercise.yaml exercises/*/{tasks,experiments}/*.yaml)
		;;
	slips)
		"$RUN" -m tools.parity.slips --seed "$SEED" --count 500
		;;
	firefox)
		"$PYTHON" start.py --venv build/learner --remove
		"${LEARNER_PYTHON:-$PYTHON}" start.py --venv build/learner --install
		K8SCOURSE_LEARNER_VENV="$PWD/build/learner" pytest tests/browser/test_firefox.py
		;;
	webkit)
		K8SCOURSE_WEBKIT=1 xvfb-run --auto-servernum --server-args="-screen 0 1440x900x24" "$RUN" -m pytest tests/browser/test_webkit.py
		;;
	wine)
		"$RUN" -m tools.browser.wine build/wine
		K8SCOURSE_WINE="$PWD/build/wine" pytest tests/browser/test_wine.py
		;;
	hub)
		"$RUN" -m tools.browser.hub build/hub
		K8SCOURSE_HUB_VENV="$PWD/build/hub" pytest tests/browser/test_hub.py
		"$RUN" -m uv pip install --quiet --python build/hub jupyter-collaboration
		K8SCOURSE_HUB_VENV="$PWD/build/hub" pytest tests/browser/test_hub.py
		;;
	oldest-jupyterlab)
		oldest=$(sed -n 's/.*"jupyterlab>=\([0-9.]*\),.*/\1/p' pyproject.toml)
		"$PYTHON" start.py --venv build/oldest --install test
		"$RUN" -m uv pip install --quiet --python build/oldest "jupyterlab==$oldest"
		build/oldest/bin/python -m pytest -m "not long" tests/browser/test_{journey,window,guest}.py
		;;
	newest-jupyterlab)
		"$PYTHON" start.py --venv build/newest --install test
		"$RUN" -m uv pip install --quiet --python build/newest/bin/python --upgrade-package jupyterlab jupyterlab
		build/newest/bin/python -m pytest tests/browser/test_journey.py tests/browser/test_window.py
		;;
	binder)
		tools/checks/replay_binder.sh build/binder
		K8SCOURSE_BINDER="$PWD/build/binder" pytest -rP tests/browser/test_journey.py \
			tests/browser/test_saving.py::test_work_survives_the_end_of_a_binder_session \
			tests/browser/test_assignment.py::test_work_survives_a_new_server_and_a_corrected_file
		;;
	bench)
		"$RUN" -m uv venv --quiet --clear --python "$RUN" build/nbgrader
		"$RUN" -m uv pip install --quiet --python build/nbgrader nbgrader
		NBGRADER="$PWD/build/nbgrader/bin/nbgrader" make --no-print-directory bench
		;;
	transfer | docs)
		make --no-print-directory "$1"
		;;
	*)
		echo "There is no step named $1." >&2
		return 1
		;;
	esac
}

run_step "$1"
