name: The exported shop on kind

on:
  schedule:
    - cron: "43 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # The shop at the end of the route One day, and at the end of the core path.
        milestone: [project/print-orders, project/finale]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: helm/kind-action@v1
        with:
          version: v0.32.0
          install_only: true
      - run: make dev
      - run: .venv/bin/python -m tools.build.export_shop ${{ matrix.milestone }}
      - run: shellcheck --external-sources ./*.sh kind/*.sh
        working-directory: photo-shop
      - run: sudo sysctl -w fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
      - run: bash photo-shop/setup.sh
      - run: bash photo-shop/smoke-test.sh
      - if: failure()
        run: kubectl --kubeconfig photo-shop/.kubeconfig --context kind-photo-shop get pods,events --all-namespaces
      - if: always()
        run: bash photo-shop/teardown.sh
