name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04 # It comes with Firefox and geckodriver, and has the package webkit2gtk-driver.
    strategy:
      fail-fast: false
      matrix:
        target: [release-check, nightly ONLY=fuzz, nightly ONLY=platforms, nightly ONLY=measurements]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The benchmarks compare with the previous release.
      - uses: actions/setup-python@v7
        id: newest
        with:
          python-version: "3.x"
          check-latest: true
          update-environment: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: mamba-org/setup-micromamba@v3
      - run: bash .ci/run ${{ matrix.target }} SEED=${{ github.run_number }}
        env:
          LEARNER_PYTHON: ${{ steps.newest.outputs.python-path }}
      - name: Show the measurements # Otherwise, only the log of a failed step is shown.
        if: ${{ !cancelled() && endsWith(matrix.target, 'measurements') }}
        run: cat build/checks/nightly/{coverage,bench}.log

  audit:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - name: Look for known vulnerabilities in the Python packages
        run: pipx run pip-audit --disable-pip --require-hashes --requirement constraints.txt
      - name: Look for known vulnerabilities in the npm packages
        if: ${{ !cancelled() }}
        run: git ls-files '*package-lock.json' | xargs dirname | xargs -n 1 npm audit --package-lock-only --prefix
