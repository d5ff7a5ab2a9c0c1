name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: [long, browser, pages, fuzz, webkit, wine, hub, oldest-jupyterlab, newest-jupyterlab, binder, transfer, slips, docs]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/run nightly ONLY=${{ matrix.part }}

  firefox-and-newest-python:
    runs-on: ubuntu-latest # It comes with Firefox and geckodriver.
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        id: newest
        with:
          python-version: "3.x"
          check-latest: true
          update-environment: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - run: bash .ci/run nightly ONLY=firefox
        env:
          LEARNER_PYTHON: ${{ steps.newest.outputs.python-path }}
