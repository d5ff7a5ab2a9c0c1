# A version tag creates a release, if there is none yet, and attaches the wheel to it.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  wheel:
    runs-on: ubuntu-latest
    env:
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - run: make wheel
      - run: .venv/bin/python -m pytest tests/packaging/test_wheel.py
      - name: Attach the wheel, whose version must be that of the tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          wheel=$(ls "dist/k8scourse-${GITHUB_REF_NAME#v}"-*.whl)
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" "$wheel" --clobber
