"""Export a milestone's reference solution to the current folder, as `course export` does for a learner."""

import argparse
from pathlib import Path

from k8scourse.content.loader import find_task
from k8scourse.course.project.finale_report import reference_files
from k8scourse.course.project.project_files import export

if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("milestone", nargs="?", default="project/finale")
    milestone = find_task(parser.parse_args().milestone)
    print(export(milestone, reference_files(milestone), Path.cwd()))
