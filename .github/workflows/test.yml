name: Test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include: # The whole suite runs once, and the older version runs `make test`.
          - {python: "3.15", targets: test ci}
          - {python: "3.14", targets: test}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: ${{ matrix.python }}
      - uses: mamba-org/setup-micromamba@v3
      - run: bash .ci/run ${{ matrix.targets }}

  smoke:
    runs-on: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: windows-2025, python: .venv/Scripts/python}
          - {os: macos-15, python: .venv/bin/python}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: python start.py --install test
      - run: ${{ matrix.python }} -m pytest tests/test_public_api.py tests/conformance tests/grading/execution/test_grader.py
      - name: Test saving and the grader's workers, where the systems differ
        run: ${{ matrix.python }} -m pytest -m "not long" tests/host tests/course/transfer/test_archive.py tests/course/transfer/test_download.py tests/course/transfer/test_restore.py tests/grading/execution/test_workers.py
      - run: ${{ matrix.python }} -m pytest --nbval --nbval-current-env notebooks/00-start.ipynb

  workflows:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - run: micromamba create -q -y -p "$RUNNER_TEMP/lint" -c conda-forge actionlint && "$RUNNER_TEMP/lint/bin/actionlint"
