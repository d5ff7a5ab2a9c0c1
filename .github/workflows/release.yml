# A version tag runs the tests, and then publishes the package, the site and the experiments' file.
# docs/hosting.md has the owner's checklist.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch: # for a tag that a fork has inherited

permissions:
  contents: read

concurrency: release

env:
  GH_REPO: ${{ github.repository }}

jobs:
  tests:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: |
          tag=v$(sed -n 's/^version = "\(.*\)"/\1/p' pyproject.toml)
          [[ "$GITHUB_REF" == "refs/tags/$tag" || "$GITHUB_REF" == "refs/tags/$tag"-* ]] ||
            { echo "::error::Run this workflow on the tag $tag, or on one such as $tag-spring."; exit 1; }
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: mamba-org/setup-micromamba@v3
      - run: bash .ci/run test

  wheel:
    needs: tests
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: make dist
        env: # The page on PyPI links to this tag's files.
          K8SCOURSE_REPOSITORY: ${{ github.repository }}
          K8SCOURSE_TAG: ${{ github.ref_name }}
      - run: .venv/bin/python -m pytest tests/packaging/test_wheel.py tests/packaging/test_package_index.py
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: dist/k8scourse-*
          overwrite: true
      - name: Attach the wheel to the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" dist/k8scourse-*.whl --clobber

  # This job runs none of the project's code, because it alone may publish.
  pypi:
    needs: wheel
    if: vars.PUBLISH_TO_PYPI == 'true' && !contains(github.ref_name, '-') # PyPI takes each version only once.
    runs-on: ubuntu-24.04
    permissions:
      id-token: write
    environment: pypi
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
          path: dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  site:
    needs: wheel
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    outputs:
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: bash .ci/run dev
      - run: make lite
      - run: K8SCOURSE_SITE="$PWD/dist/lite" .venv/bin/python -m pytest tests/browser/test_site.py tests/browser/test_book.py
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/lite
          include-hidden-files: true # the course locates its folder by a hidden manifest
      - id: deploy
        uses: actions/deploy-pages@v5

  experiments:
    needs: [wheel, site]
    if: ${{ !cancelled() && needs.wheel.result == 'success' }} # The file also works without a site to link to.
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: make dev
      - run: .venv/bin/k8scourse course experiments ${SITE_URL:+--site-url "$SITE_URL"}
        env:
          SITE_URL: ${{ needs.site.outputs.url }}
      - run: gh release upload "$GITHUB_REF_NAME" experiments.html --clobber
        env:
          GH_TOKEN: ${{ github.token }}
