"""The tests of the goals in exercise.yaml."""

import re

from k8scourse import expect

KEY = "tulip-42"


def the_new_image_serves_without_root(cluster, variant):
    cluster.kubectl("delete pods -l app=web")
    cluster.run("30s")
    image = f"my-shop:{variant['tag']}"
    expect.count(cluster, kind="Pod", selector="app=web", where={"spec.containers[0].image": image}, equals=2)
    expect.gallery(cluster, 6)
    user = cluster.kubectl("exec deployment/web -- sh -c 'id -u'")
    assert user.ok, "The container cannot run `sh`."
    assert user.stdout.strip() != "0", "The container runs as root."


def no_layer_has_the_key(cluster, variant):
    expect.effects(cluster, kind="Deployment", name="web", has={"image": f"my-shop:{variant['tag']}"})
    expect.not_in_layers(cluster, KEY)
    file = cluster.shell(f"cat app/{variant['key']}")
    assert KEY in file.stdout, f"The key is no longer in `app/{variant['key']}`."


def the_libraries_come_from_the_cache(cluster):
    cluster.shell("echo '/* new */' >> app/photo_shop/styles/day.css")
    build = cluster.shell("docker build --progress=plain -t my-shop:next app")
    assert re.search(r"pip install.*\n#\d+ CACHED", str(build)), (
        "After a change to a style sheet, the build does not take the libraries from the cache."
    )
