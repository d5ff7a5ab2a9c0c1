"""Image build and Dockerfile editor benchmarks. Run: make bench (or python -m benchmarks.images)."""

from __future__ import annotations

import sys
from itertools import count

from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.image_builder import ImageBuilder

DOCKERFILE = """FROM node:14-slim AS base
WORKDIR /usr/src/app
COPY package*.json ./
FROM base AS dependencies
RUN npm install --only=production
FROM gcr.io/distroless/nodejs:14 AS release
WORKDIR /usr/src/app
COPY --from=dependencies /usr/src/app/node_modules ./node_modules
COPY . .
CMD ["server.js"]
"""
FILES = {
    "package.json": '{"name": "shop", "dependencies": {"express": "4"}}',
    "server.js": 'console.log("hello")',
    ".dockerignore": "**/*.log\n.git\n",
    **{f"lib/part-{number % 50}/module-{number}.js": f"module.exports = {number}\n" * 20 for number in range(1997)},
}


def build(image_builder: ImageBuilder) -> None:
    """Build the image; stops the program if that fails."""
    made = image_builder.build(DOCKERFILE, tag="shop:1")
    if made.error is not None:
        raise SystemExit(str(made))


def cold_build() -> None:
    """Build the image with an empty cache."""
    image_builder = ImageBuilder({})
    image_builder.context = BuildContext(FILES)
    build(image_builder)


def time_rebuild() -> float:
    """CPU seconds to build again after one file has changed."""
    image_builder, numbers = ImageBuilder({}), count()
    image_builder.context = BuildContext(FILES)
    build(image_builder)

    def once() -> None:
        image_builder.context = image_builder.context.with_files({"server.js": f"console.log({next(numbers)})"})
        build(image_builder)

    return best_of(9, once)


def main() -> int:
    """Run the benchmarks and return 1 if a target is missed."""
    start = best_of(5, lambda: Cluster(nodes=0))
    return report(
        [
            Measurement(
                "build with a context of 2,000 files", best_of(7, cold_build), None, "a cluster", start, limit=4
            ),
            Measurement("build again with one changed file", time_rebuild(), None, "a cluster", start, limit=0.25),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
