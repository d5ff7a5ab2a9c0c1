# `pre-commit install` once; then every commit is looked at by the same programs as `make lint`, in the same versions.
repos:
  - repo: https://github.com/astral-sh/ruff-pre-commit
    rev: v0.17.9
    hooks:
      - id: ruff-check
        args: [--fix]
      - id: ruff-format
  - repo: https://github.com/pre-commit/pre-commit-hooks
    rev: v6.0.0
    hooks:
      - id: check-added-large-files
        args: [--maxkb=1500]
      - id: check-case-conflict
      - id: check-executables-have-shebangs
      - id: check-merge-conflict
      - id: check-toml
      - id: end-of-file-fixer
        exclude: ^tests/conformance/
      - id: trailing-whitespace
        exclude: ^tests/conformance/
  - repo: local
    hooks:
      - id: imports
        name: imports point downwards only
        entry: .venv/bin/lint-imports
        language: system
        pass_filenames: false
        types: [python]
      - id: types
        name: types
        entry: .venv/bin/pyright --pythonpath .venv/bin/python
        language: system
        pass_filenames: false
        types: [python]
      - id: javascript
        name: JavaScript
        entry: .venv/bin/python -m tools.checks.lint_js
        language: system
        pass_filenames: false
        types: [javascript]
