"""Image build and Dockerfile editor benchmarks. Run: make bench (or python -m benchmarks.images)."""

from __future__ import annotations

import sys
from itertools import count
from statistics import quantiles
from time import process_time

from benchmarks.measure import Measurement, best_of, report
from k8scourse.api import Cluster
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.image_builder import ImageBuilder
from k8scourse.views.images.dockerfile_report import check_dockerfile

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


TYPED = """FROM gcr.io/distroless/nodejs24-debian13
COPY server.js /
CMD node server.js
"""
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "shop"},
    "spec": {"securityContext": {"runAsNonRoot": True}, "containers": [{"name": "app", "image": "shop:1"}]},
}


def time_keystrokes() -> float:
    """Return the p95 CPU seconds per keystroke, including the search for suggested edits for a failing pod."""
    cluster, context = Cluster(nodes=1), BuildContext(FILES)
    seconds: list[float] = []
    for end in range(len(TYPED) // 2, len(TYPED) + 1):
        start = process_time()
        check_dockerfile(cluster, TYPED[:end], context, tag="shop:1", pod=POD)
        seconds.append(process_time() - start)
    return quantiles(seconds, n=20)[-1]


def main() -> int:
    """Run the benchmarks and return 1 if a target is missed."""
    start = best_of(5, lambda: Cluster(nodes=0))
    verdict = min(time_keystrokes() for _ in range(3))
    return report(
        [
            Measurement(
                "build with a context of 2,000 files", best_of(7, cold_build), None, "a cluster", start, limit=4
            ),
            Measurement("build again with one changed file", time_rebuild(), None, "a cluster", start, limit=0.25),
            Measurement("editor: keystroke to pod result, p95", verdict, None, "a cluster", start, limit=15),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
