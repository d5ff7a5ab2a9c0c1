#!/usr/bin/env bash
# Builds in FOLDER what Binder builds from the last commit: repo2docker's locked environment, then the files in binder/.
#
#     tools/checks/replay_binder.sh FOLDER [REPOSITORY]
#
# It needs Linux on x86-64, Git and micromamba, but no Docker engine. The result is FOLDER/environment and FOLDER/home.
# The version of repo2docker is the latest, as on mybinder.org. For a BinderHub with another one, set REPO2DOCKER.
# As on Binder, a commit is built once, and each use starts with the home folder as the build left it.
set -euo pipefail
repo2docker=jupyter-repo2docker==${REPO2DOCKER:-2026.12.0}
script=$(realpath "$0")
repository=$(cd "${2:-$(dirname "$0")/../..}" && pwd)
commit=$(git -C "$repository" rev-parse HEAD)
command -v micromamba >/dev/null || { echo "k8scourse: install micromamba to replay Binder's build" >&2; exit 1; }

# A mirror may lack a locked package. Each such package moves from base.lock to from-pypi.txt.
create_base_environment() {
	python3 -m pip install --quiet --no-deps --target repo2docker "$repo2docker"
	cp "$(find repo2docker -name "environment.py-$(sed 's/python-//' home/binder/runtime.txt)-linux-64.lock")" base.lock
	: > from-pypi.txt
	until micromamba create --yes --log-level=error --prefix "$PWD/environment" --file base.lock > micromamba.log 2>&1; do
		missing=$(sed -nE '/Failed to download package.*status 40[34]/ { s|.*/([^/ ]+) \(status.*|\1|p; q }' micromamba.log)
		if [ -z "$missing" ] || ! grep -qF "/$missing" base.lock; then
			cat micromamba.log >&2
			exit 1
		fi
		sed -i "\|/$missing|d" base.lock
		sed -E 's/(.+)-([^-]+)-[^-]+$/\1==\2/' <<< "$missing" >> from-pypi.txt
		rm -rf environment
	done
	if [ -s from-pypi.txt ]; then
		environment/bin/pip install --quiet --no-deps -r from-pypi.txt
	fi
}

# As on Binder, the clone is the home folder, and nothing but the environment provides Python.
in_image() (
	export PATH=$PWD/environment/bin:/usr/bin:/bin HOME=$PWD/home
	unset PYTHONPATH
	cd home
	"$@"
)

# Like a layer of Binder's image, the dependencies are kept until the files that define them change.
install_dependencies() {
	layer=layer-$(cat - "$script" home/binder/{runtime,requirements}.txt <<< "$repo2docker" | git hash-object --stdin)
	if [ -d "$layer" ]; then
		cp -al "$layer" environment
		return
	fi
	rm -rf layer-*
	create_base_environment
	in_image pip install --quiet --no-cache-dir -r binder/requirements.txt
	cp -al environment layer-unfinished
	mv layer-unfinished "$layer"
}

# The script deletes folders, so it works only in a folder of its own.
if [ ! -f "$1/built-commit" ]; then
	mkdir -p "$(dirname "$1")"
	mkdir "$1"
	touch "$1/built-commit"
fi
cd "$1"
if [ "$(cat built-commit)" = "$commit $repo2docker" ]; then
	echo "Using the existing build of $commit."
	rm -rf home
	cp -a built-home home
else
	: > built-commit
	rm -rf repo2docker environment home built-home
	git clone --quiet "$repository" home
	install_dependencies
	in_image binder/postBuild
	in_image pip check
	cp -a home built-home
	echo "$commit $repo2docker" > built-commit
fi
sed 's/.*/Unlike on Binder, & is from PyPI, because its conda package is unavailable./' from-pypi.txt
