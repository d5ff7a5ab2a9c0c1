"""The tables of docs/fidelity.md that no code in the package reads."""
