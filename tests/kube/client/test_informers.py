"""The informers' indexes agree with their list of all objects."""

import random

import pytest

from k8scourse.kube.client.informers import Informers

NAMESPACES = ("a", "b", "c")


@pytest.mark.parametrize("seed", range(3))
def test_a_namespace_lists_its_share_of_all_objects_after_any_changes_and_forks(seed):
    rng = random.Random(seed)
    caches = [Informers()]
    for number in range(400):
        informers = rng.choice(caches)
        name = str(rng.randrange(5))
        namespace = rng.choice(NAMESPACES)
        old = informers.get("configmaps", name, namespace)
        new = {"metadata": {"name": name, "namespace": namespace}, "data": {"number": number}}
        informers.changed("configmaps", old, None if old and rng.random() < 0.4 else new)
        if rng.random() < 0.02:
            caches.append(informers.fork())
        listed = rng.choice(NAMESPACES)
        expected = [obj for obj in informers.list("configmaps") if obj["metadata"]["namespace"] == listed]
        assert informers.list("configmaps", listed) == expected
