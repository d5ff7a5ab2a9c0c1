"""The verbs of `k8scourse course` that write something to show: slides and experiments."""

from collections.abc import Sequence
from contextlib import closing
from functools import partial
from pathlib import Path

from k8scourse.cli.grade import UsageError
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import own_course, using_course
from k8scourse.grading.execution.parallel import FAILURE, perform_all
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.host.atomic import atomic_write
from k8scourse.host.cache_folder import CACHE_FOLDER, create_cache_folder
from k8scourse.host.edits import keeping_edits
from k8scourse.host.output import OutputFolder, check_replaceable
from k8scourse.kube.machinery.text import pluralize
from k8scourse.publishing.experiment_page import (
    SITE_LINK,
    Recording,
    course_experiments,
    experiments_file,
    is_recorded,
    record_all,
)
from k8scourse.publishing.slides import write_presentations

_EXPERIMENTS_PER_WORKER = 2


def write_slides(folder: Path) -> int:
    """Write a presentation for each chapter, which begins with its experiment."""
    chapters = course_outline().chapters
    with OutputFolder(folder, "k8scourse course slides", folder.parent).rebuild() as staging:
        write_presentations(staging, _recordings(course_experiments(chapters), folder.parent))
    print(f"Wrote one presentation for each chapter to {folder}. Open one in a browser; press S for the speaker notes.")
    return 0


def write_experiments(names: Sequence[str], course: Path, file: Path, site_url: str, lab_url: str) -> int:
    """Write the experiments or chapters *names*, by default all of the course, with links to a site or a JupyterLab."""
    outline = course_outline()
    known = course_experiments(outline.all_chapters)
    chosen = [] if names else course_experiments(outline.chapters)
    for name in names:
        chosen += [one for one in known if one.startswith(f"{name}/")] or [name]
    if not chosen:
        raise UsageError("no notebook of this course has a line `%experiment CHAPTER/SLUG`; add one, or pass its ID")
    link = ""
    if url := (site_url or lab_url).rstrip("/"):
        if not url.startswith(("http://", "https://")):
            raise UsageError(f"{url} is not a web address; expected one that begins with https://")
        link = f"{url}/{SITE_LINK}" if site_url else f"{url}?k8scourse="
    check_replaceable(file, lambda content: b"k8s-ex-page" in content)
    recordings = _recordings(list(dict.fromkeys(chosen)), course)
    file.parent.mkdir(parents=True, exist_ok=True)
    with keeping_edits(file, course), atomic_write(file) as output:
        output.write(experiments_file(recordings, link))
    print(f"Wrote {file}, with {pluralize(len(recordings), 'experiment')}. It opens in any browser, also offline.")
    return 0


def _recordings(names: Sequence[str], course: Path) -> list[Recording]:
    """Record the experiments that the course's cache lacks, on all cores, and return all of them."""
    cache = course / CACHE_FOLDER / "experiments"
    requests = [{"task": name} for name in names if not is_recorded(name, cache)]
    create_cache_folder(course)
    own = own_course()
    perform = partial(_record, own.folder if own else None, cache)
    with closing(perform_all(perform, requests, _EXPERIMENTS_PER_WORKER, "Recording experiments")) as replies:
        for reply in replies:
            if FAILURE in reply:
                raise UsageError(reply[FAILURE])
    return record_all(names, cache)


def _record(course: Path | None, cache: Path, request: WorkerRequest) -> Reply:
    with using_course(course):
        try:
            record_all([request["task"]], cache)
        except OSError as error:
            return {FAILURE: str(error)}
    return {}
