"""A live picture of Pods, claims, volumes and StorageClasses."""

from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES
from k8scourse.views.live.storage import StorageSceneBuilder
from k8scourse.widgets.live_picture import LivePicture


class StorageMap(LivePicture):
    """Shows where volumes are located, which pods use them, and which pods are waiting for one.

    If the photo shop is running, it also shows where the pictures and the orders are, and what visitors get.

    It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.apply('''
        ... apiVersion: v1
        ... kind: PersistentVolume
        ... metadata: {name: disk}
        ... spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
        ...        hostPath: {path: /d}}
        ... ---
        ... apiVersion: v1
        ... kind: PersistentVolumeClaim
        ... metadata: {name: data}
        ... spec: {storageClassName: manual, resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}
        ... ---
        ... apiVersion: v1
        ... kind: Pod
        ... metadata: {name: web}
        ... spec:
        ...   containers: [{name: web, image: nginx}]
        ...   volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
        ... ''')
        >>> StorageMap(cluster)
        <StorageMap 1 claim, 1 volume>
    """

    _builder_type = StorageSceneBuilder

    def __repr__(self) -> str:
        counts = [len(self.cluster.view.informers.list(resource)) for resource in (CLAIMS, VOLUMES)]
        return f"<StorageMap {pluralize(counts[0], 'claim')}, {pluralize(counts[1], 'volume')}>"
