I0110 08:47:24.206047   11636 cmd.go:527] kubectl command headers turned on
I0110 08:47:24.242190   11636 loader.go:402] Config loaded from file:  admin.kubeconfig
I0110 08:47:24.244344   11636 envvar.go:172] "Feature gate default state" feature="ClientsAllowCBOR" enabled=false
I0110 08:47:24.244392   11636 envvar.go:172] "Feature gate default state" feature="ClientsPreferCBOR" enabled=false
I0110 08:47:24.244403   11636 envvar.go:172] "Feature gate default state" feature="InOrderInformers" enabled=true
I0110 08:47:24.244410   11636 envvar.go:172] "Feature gate default state" feature="InformerResourceVersion" enabled=false
I0110 08:47:24.244418   11636 envvar.go:172] "Feature gate default state" feature="WatchListClient" enabled=false
I0110 08:47:24.818265   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/namespaces?limit=500" status="200 OK" milliseconds=15
I0110 08:47:24.833792   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/nodes?limit=500" status="200 OK" milliseconds=6
I0110 08:47:24.841076   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/scheduling.k8s.io/v1/priorityclasses?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.846256   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/storage.k8s.io/v1/storageclasses?limit=500" status="200 OK" milliseconds=4
I0110 08:47:24.850237   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/persistentvolumes?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.853720   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/persistentvolumeclaims?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.858609   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/pods?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.871245   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/replicationcontrollers?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.874462   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/services?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.902769   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/apps/v1/daemonsets?limit=500" status="200 OK" milliseconds=13
I0110 08:47:24.911456   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/apps/v1/deployments?limit=500" status="200 OK" milliseconds=6
I0110 08:47:24.928867   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/apps/v1/replicasets?limit=500" status="200 OK" milliseconds=12
I0110 08:47:24.939134   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/apps/v1/statefulsets?limit=500" status="200 OK" milliseconds=7
I0110 08:47:24.944373   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/autoscaling/v2/horizontalpodautoscalers?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.948048   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/batch/v1/cronjobs?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.950878   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/batch/v1/jobs?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.953885   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/networking.k8s.io/v1/ingresses?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.957236   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/networking.k8s.io/v1/ingressclasses?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.960094   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/networking.k8s.io/v1/networkpolicies?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.962680   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/policy/v1/poddisruptionbudgets?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.966704   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/resourcequotas?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.969488   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/limitranges?limit=500" status="200 OK" milliseconds=2
I0110 08:47:24.973087   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/serviceaccounts?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.985337   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/rbac.authorization.k8s.io/v1/roles?limit=500" status="200 OK" milliseconds=3
I0110 08:47:24.990820   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/rbac.authorization.k8s.io/v1/rolebindings?limit=500" status="200 OK" milliseconds=3
I0110 08:47:25.002902   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/rbac.authorization.k8s.io/v1/clusterroles?limit=500" status="200 OK" milliseconds=9
I0110 08:47:25.059761   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/rbac.authorization.k8s.io/v1/clusterrolebindings?limit=500" status="200 OK" milliseconds=5
I0110 08:47:25.108554   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/apps/v1/controllerrevisions?limit=500" status="200 OK" milliseconds=10
I0110 08:47:25.118091   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations?limit=500" status="200 OK" milliseconds=8
I0110 08:47:25.122182   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations?limit=500" status="200 OK" milliseconds=3
I0110 08:47:25.130529   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/configmaps?limit=500" status="200 OK" milliseconds=8
I0110 08:47:25.140915   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/apis/discovery.k8s.io/v1/endpointslices?limit=500" status="200 OK" milliseconds=6
I0110 08:47:25.148021   11636 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:16443/api/v1/events?limit=500" status="200 OK" milliseconds=5
apiVersion: v1
items:
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    labels:
      kubernetes.io/metadata.name: billing
    name: billing
    resourceVersion: "220"
    uid: 77caf8f0-bd06-47b4-8348-13c80ea57ba2
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "20"
    uid: 204ac7e8-d352-4e83-8df9-796882676911
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/metadata.name: kube-node-lease
    name: kube-node-lease
    resourceVersion: "25"
    uid: 771459f7-601f-4331-8947-91afcf576da9
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/metadata.name: kube-public
    name: kube-public
    resourceVersion: "11"
    uid: 4f8478f0-fc8e-44aa-9fea-57c7ff2885bd
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:45:56Z"
    labels:
      kubernetes.io/metadata.name: kube-system
    name: kube-system
    resourceVersion: "4"
    uid: 4c96b5d3-387f-453d-9c3d-64b6e619f9d8
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    labels:
      kubernetes.io/metadata.name: printing
    name: printing
    resourceVersion: "221"
    uid: 5d08c2bb-6f0f-4f85-816b-7760aa1a6b67
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-10T08:46:10Z"
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: large-1
      kubernetes.io/os: linux
    name: large-1
    resourceVersion: "393"
    uid: 15530fcd-2d31-4fca-b174-cc77b781d89a
  spec:
    taints:
    - effect: NoSchedule
      key: dedicated
      value: imaging
  status:
    addresses:
    - address: 172.31.0.13
      type: InternalIP
    allocatable:
      cpu: "8"
      memory: 32Gi
      pods: "40"
    capacity:
      cpu: "8"
      memory: 32Gi
      pods: "40"
    conditions:
    - lastHeartbeatTime: "2027-01-10T08:47:22Z"
      lastTransitionTime: "2027-01-10T08:46:10Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-10T08:46:10Z"
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: worker-1
      kubernetes.io/os: linux
    name: worker-1
    resourceVersion: "394"
    uid: 31890e32-4ec8-4876-acf4-650727202119
  spec: {}
  status:
    addresses:
    - address: 172.31.0.10
      type: InternalIP
    allocatable:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    capacity:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    conditions:
    - lastHeartbeatTime: "2027-01-10T08:47:22Z"
      lastTransitionTime: "2027-01-10T08:46:10Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-10T08:46:10Z"
    labels:
      beta.kubernetes.io/os: linux
      disk: ssd
      kubernetes.io/hostname: worker-2
      kubernetes.io/os: linux
    name: worker-2
    resourceVersion: "395"
    uid: a1a10d19-62cd-4aaa-a5ab-6597bb3dbb9a
  spec: {}
  status:
    addresses:
    - address: 172.31.0.11
      type: InternalIP
    allocatable:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    capacity:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    conditions:
    - lastHeartbeatTime: "2027-01-10T08:47:22Z"
      lastTransitionTime: "2027-01-10T08:46:10Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-10T08:46:10Z"
    labels:
      beta.kubernetes.io/os: linux
      disk: ssd
      kubernetes.io/hostname: worker-3
      kubernetes.io/os: linux
    name: worker-3
    resourceVersion: "396"
    uid: 40ef283f-d305-4083-8b22-afc4e8c7be70
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-04T18:40:12Z"
    unschedulable: true
  status:
    addresses:
    - address: 172.31.0.12
      type: InternalIP
    allocatable:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    capacity:
      cpu: "4"
      memory: 8Gi
      pods: "40"
    conditions:
    - lastHeartbeatTime: "2027-01-10T08:47:23Z"
      lastTransitionTime: "2027-01-10T08:46:11Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: scheduling.k8s.io/v1
  description: Used for system critical pods that must run in the cluster, but can
    be moved to another node if necessary.
  kind: PriorityClass
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    generation: 1
    name: system-cluster-critical
    resourceVersion: "64"
    uid: a5f0b583-a2a8-4fdf-a454-a37a2be9fedc
  preemptionPolicy: PreemptLowerPriority
  value: 2000000000
- apiVersion: scheduling.k8s.io/v1
  description: Used for system critical pods that must not be moved from their current
    node.
  kind: PriorityClass
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    generation: 1
    name: system-node-critical
    resourceVersion: "63"
    uid: 99ffc3ba-eefe-4e8c-9e08-32f54eb857ec
  preemptionPolicy: PreemptLowerPriority
  value: 2000001000
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: "2027-01-10T08:46:10Z"
    name: local
    resourceVersion: "266"
    uid: 6ed0d820-c463-4f12-a112-9c11efbd70d3
  provisioner: kubernetes.io/no-provisioner
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    creationTimestamp: "2027-01-10T08:46:10Z"
    finalizers:
    - kubernetes.io/pv-protection
    name: disk-1
    resourceVersion: "316"
    uid: 2168e235-0bbb-4b4e-8a4b-4e76eb284aef
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 50Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-archive-0
      namespace: printing
      resourceVersion: "269"
      uid: 85aee77e-e76a-4936-8ccf-2aadae85d8c9
    local:
      path: /mnt/disk-1
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - worker-1
    persistentVolumeReclaimPolicy: Retain
    storageClassName: local
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2027-01-10T08:46:19Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2027-01-10T08:46:10Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: archive
    name: data-archive-0
    namespace: printing
    resourceVersion: "328"
    uid: 85aee77e-e76a-4936-8ccf-2aadae85d8c9
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 50Gi
    storageClassName: local
    volumeMode: Filesystem
    volumeName: disk-1
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 50Gi
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: invoices-64f489c977-
    generation: 1
    labels:
      app: invoices
      pod-template-hash: 64f489c977
    name: invoices-64f489c977-4t9kb
    namespace: billing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: invoices-64f489c977
      uid: ed92f43e-8d69-4f2a-b611-67d4ae2b427a
    resourceVersion: "348"
    uid: 6a1ce8a6-193d-40a2-8ee1-78b54663baa0
  spec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: invoices
          topologyKey: kubernetes.io/hostname
    containers:
    - image: registry.example/print-lab/invoices:5.3.1
      imagePullPolicy: IfNotPresent
      name: invoices
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bt7dg
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-2
    nodeSelector:
      disk: ssd
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bt7dg
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/invoices:5.3.1
      imageID: ""
      lastState: {}
      name: invoices
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:17Z"
    phase: Running
    podIP: 10.42.0.7
    podIPs:
    - ip: 10.42.0.7
    qosClass: Burstable
    startTime: "2027-01-10T08:46:17Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: invoices-64f489c977-
    generation: 1
    labels:
      app: invoices
      pod-template-hash: 64f489c977
    name: invoices-64f489c977-pkcdg
    namespace: billing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: invoices-64f489c977
      uid: ed92f43e-8d69-4f2a-b611-67d4ae2b427a
    resourceVersion: "343"
    uid: 3da6847b-c763-49da-b64b-41d35d23a313
  spec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: invoices
          topologyKey: kubernetes.io/hostname
    containers:
    - image: registry.example/print-lab/invoices:5.3.1
      imagePullPolicy: IfNotPresent
      name: invoices
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-xg5wx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeSelector:
      disk: ssd
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-xg5wx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      message: '0/4 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector,
        1 node(s) didn''t match pod anti-affinity rules, 1 node(s) had untolerated
        taint(s), 1 node(s) were unschedulable. no new claims to deallocate, preemption:
        0/4 nodes are available: 1 No preemption victims found for incoming pod, 3
        Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: log-agent-
    generation: 1
    labels:
      app: log-agent
      controller-revision-hash: 799bf4dd75
      pod-template-generation: "1"
    name: log-agent-jkhvs
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: log-agent
      uid: 7183d450-ef61-4597-bac2-a1c79bada671
    resourceVersion: "329"
    uid: f078bed6-c05e-4563-8796-2be0be2af77a
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - worker-1
    containers:
    - image: registry.example/print-lab/log-agent:3.1.0
      imagePullPolicy: IfNotPresent
      name: log-agent
      resources:
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mk9nh
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-mk9nh
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/log-agent:3.1.0
      imageID: ""
      lastState: {}
      name: log-agent
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:18Z"
    phase: Running
    podIP: 10.42.0.8
    podIPs:
    - ip: 10.42.0.8
    qosClass: Burstable
    startTime: "2027-01-10T08:46:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: log-agent-
    generation: 1
    labels:
      app: log-agent
      controller-revision-hash: 799bf4dd75
      pod-template-generation: "1"
    name: log-agent-r2j44
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: log-agent
      uid: 7183d450-ef61-4597-bac2-a1c79bada671
    resourceVersion: "335"
    uid: 439d78ef-0575-4ab2-92f3-c6509def5009
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - worker-3
    containers:
    - image: registry.example/print-lab/log-agent:3.1.0
      imagePullPolicy: IfNotPresent
      name: log-agent
      resources:
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nhdwm
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-nhdwm
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/log-agent:3.1.0
      imageID: ""
      lastState: {}
      name: log-agent
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:18Z"
    phase: Running
    podIP: 10.42.0.9
    podIPs:
    - ip: 10.42.0.9
    qosClass: Burstable
    startTime: "2027-01-10T08:46:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: log-agent-
    generation: 1
    labels:
      app: log-agent
      controller-revision-hash: 799bf4dd75
      pod-template-generation: "1"
    name: log-agent-zclnz
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: log-agent
      uid: 7183d450-ef61-4597-bac2-a1c79bada671
    resourceVersion: "341"
    uid: 004bf469-eddd-430b-a3d9-d958dffde68b
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - worker-2
    containers:
    - image: registry.example/print-lab/log-agent:3.1.0
      imagePullPolicy: IfNotPresent
      name: log-agent
      resources:
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6ztkn
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-6ztkn
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/log-agent:3.1.0
      imageID: ""
      lastState: {}
      name: log-agent
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:18Z"
    phase: Running
    podIP: 10.42.0.10
    podIPs:
    - ip: 10.42.0.10
    qosClass: Burstable
    startTime: "2027-01-10T08:46:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: archive-
    generation: 1
    labels:
      app: archive
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: archive-5c5f8dc999
      statefulset.kubernetes.io/pod-name: archive-0
    name: archive-0
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: archive
      uid: 3aa253e6-11f8-4655-b4ba-a86241df4e07
    resourceVersion: "349"
    uid: 9ada9e8b-1908-47f8-acdb-ce2a86e3c8db
  spec:
    containers:
    - image: registry.example/print-lab/archive:2.0.4
      imagePullPolicy: IfNotPresent
      name: archive
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2l2fp
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: archive-0
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-archive-0
    - name: kube-api-access-2l2fp
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/archive:2.0.4
      imageID: ""
      lastState: {}
      name: archive
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:18Z"
    phase: Running
    podIP: 10.42.0.11
    podIPs:
    - ip: 10.42.0.11
    qosClass: Burstable
    startTime: "2027-01-10T08:46:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: mailer-77f4c8759d-
    generation: 1
    labels:
      app: mailer
      pod-template-hash: 77f4c8759d
    name: mailer-77f4c8759d-9bsns
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: mailer-77f4c8759d
      uid: f310390e-abdf-419c-947d-c53aef63791b
    resourceVersion: "346"
    uid: e40647af-65fc-4b9f-8719-fa306abddf6b
  spec:
    containers:
    - image: registry.example/print-lab/mailer:4.2.0
      imagePullPolicy: IfNotPresent
      name: mailer
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vj4hx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-vj4hx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/mailer:4.2.0
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2027-01-10T08:46:18Z"
          reason: Error
          startedAt: "2027-01-10T08:46:18Z"
      name: mailer
      ready: false
      restartCount: 4
      started: false
      state:
        waiting:
          reason: CrashLoopBackOff
    phase: Running
    podIP: 10.42.0.4
    podIPs:
    - ip: 10.42.0.4
    qosClass: Burstable
    startTime: "2027-01-10T08:46:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: orders-858987f5f8-
    generation: 1
    labels:
      app: orders
      pod-template-hash: 858987f5f8
    name: orders-858987f5f8-45pz5
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: orders-858987f5f8
      uid: 6ebb47db-84d6-45a2-8e63-64beea05e3ab
    resourceVersion: "344"
    uid: 778db5ee-c28a-4a97-b023-39f36e6e3925
  spec:
    containers:
    - envFrom:
      - secretRef:
          name: database
      image: registry.example/print-lab/orders:1.8.3
      imagePullPolicy: IfNotPresent
      name: orders
      ports:
      - containerPort: 8080
        protocol: TCP
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zjgl
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-8zjgl
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/orders:1.8.3
      imageID: ""
      lastState: {}
      name: orders
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:19Z"
    phase: Running
    podIP: 10.42.0.5
    podIPs:
    - ip: 10.42.0.5
    qosClass: Burstable
    startTime: "2027-01-10T08:46:19Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: orders-858987f5f8-
    generation: 1
    labels:
      app: orders
      pod-template-hash: 858987f5f8
    name: orders-858987f5f8-k8zt9
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: orders-858987f5f8
      uid: 6ebb47db-84d6-45a2-8e63-64beea05e3ab
    resourceVersion: "352"
    uid: 752f58eb-37f7-43d4-b8dc-1945601647e1
  spec:
    containers:
    - envFrom:
      - secretRef:
          name: database
      image: registry.example/print-lab/orders:1.8.3
      imagePullPolicy: IfNotPresent
      name: orders
      ports:
      - containerPort: 8080
        protocol: TCP
      resources:
        requests:
          cpu: 100m
          memory: 256Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-r552b
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-r552b
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:19Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.example/print-lab/orders:1.8.3
      imageID: ""
      lastState: {}
      name: orders
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-10T08:46:19Z"
    phase: Running
    podIP: 10.42.0.6
    podIPs:
    - ip: 10.42.0.6
    qosClass: Burstable
    startTime: "2027-01-10T08:46:19Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    generateName: retouch-68dc47d4f9-
    generation: 1
    labels:
      app: retouch
      pod-template-hash: 68dc47d4f9
    name: retouch-68dc47d4f9-svlg8
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: retouch-68dc47d4f9
      uid: faeb79e7-e4b2-4db1-8c79-ee16ec10f6f0
    resourceVersion: "342"
    uid: 21bbdedd-b619-48cb-b9c4-fd1720b21638
  spec:
    containers:
    - image: registry.example/print-lab/retouch:0.9.1
      imagePullPolicy: IfNotPresent
      name: retouch
      resources:
        requests:
          cpu: 100m
          memory: 12Gi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-29fvt
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-29fvt
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-10T08:46:17Z"
      message: '0/4 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s)
        were unschedulable, 2 Insufficient memory. no new claims to deallocate, preemption:
        0/4 nodes are available: 4 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      component: apiserver
      provider: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "197"
    uid: 8036f9e3-3e85-42e3-88fd-dfdb03869522
  spec:
    clusterIP: 10.96.0.1
    clusterIPs:
    - 10.96.0.1
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 16443
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: orders
    namespace: printing
    resourceVersion: "308"
    uid: 07aa1c2d-47dd-40a4-b6c0-0fc8ec078867
  spec:
    clusterIP: 10.96.143.165
    clusterIPs:
    - 10.96.143.165
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: orders
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    annotations:
      deprecated.daemonset.template.generation: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: log-agent
    namespace: kube-system
    resourceVersion: "351"
    uid: 7183d450-ef61-4597-bac2-a1c79bada671
  spec:
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: log-agent
    template:
      metadata:
        labels:
          app: log-agent
      spec:
        containers:
        - image: registry.example/print-lab/log-agent:3.1.0
          imagePullPolicy: IfNotPresent
          name: log-agent
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: 1
      type: RollingUpdate
  status:
    currentNumberScheduled: 3
    desiredNumberScheduled: 3
    numberAvailable: 3
    numberMisscheduled: 0
    numberReady: 3
    observedGeneration: 1
    updatedNumberScheduled: 3
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: invoices
    namespace: billing
    resourceVersion: "363"
    uid: 16ea7e04-cf4c-4ca2-b91a-a54035c49193
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: invoices
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: invoices
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: invoices
              topologyKey: kubernetes.io/hostname
        containers:
        - image: registry.example/print-lab/invoices:5.3.1
          imagePullPolicy: IfNotPresent
          name: invoices
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          disk: ssd
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: ReplicaSet "invoices-64f489c977" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 1
    replicas: 2
    unavailableReplicas: 1
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: mailer
    namespace: printing
    resourceVersion: "359"
    uid: 8ea20a89-0d97-41ce-bf44-7b9697c7c08c
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: mailer
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: mailer
      spec:
        containers:
        - image: registry.example/print-lab/mailer:4.2.0
          imagePullPolicy: IfNotPresent
          name: mailer
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: ReplicaSet "mailer-77f4c8759d" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 1
    replicas: 1
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: orders
    namespace: printing
    resourceVersion: "361"
    uid: d4385cbe-6bb3-4f84-bc15-e0119c8f3efd
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: orders
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: orders
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: database
          image: registry.example/print-lab/orders:1.8.3
          imagePullPolicy: IfNotPresent
          name: orders
          ports:
          - containerPort: 8080
            protocol: TCP
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: ReplicaSet "orders-858987f5f8" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: retouch
    namespace: printing
    resourceVersion: "358"
    uid: 38309a8d-6db7-4fcf-be2e-d874808ce879
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: retouch
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: retouch
      spec:
        containers:
        - image: registry.example/print-lab/retouch:0.9.1
          imagePullPolicy: IfNotPresent
          name: retouch
          resources:
            requests:
              cpu: 100m
              memory: 12Gi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      lastUpdateTime: "2027-01-10T08:46:19Z"
      message: ReplicaSet "retouch-68dc47d4f9" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 1
    replicas: 1
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    labels:
      app: invoices
      pod-template-hash: 64f489c977
    name: invoices-64f489c977
    namespace: billing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: invoices
      uid: 16ea7e04-cf4c-4ca2-b91a-a54035c49193
    resourceVersion: "360"
    uid: ed92f43e-8d69-4f2a-b611-67d4ae2b427a
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: invoices
        pod-template-hash: 64f489c977
    template:
      metadata:
        labels:
          app: invoices
          pod-template-hash: 64f489c977
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: invoices
              topologyKey: kubernetes.io/hostname
        containers:
        - image: registry.example/print-lab/invoices:5.3.1
          imagePullPolicy: IfNotPresent
          name: invoices
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          disk: ssd
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 1
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    labels:
      app: mailer
      pod-template-hash: 77f4c8759d
    name: mailer-77f4c8759d
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: mailer
      uid: 8ea20a89-0d97-41ce-bf44-7b9697c7c08c
    resourceVersion: "353"
    uid: f310390e-abdf-419c-947d-c53aef63791b
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: mailer
        pod-template-hash: 77f4c8759d
    template:
      metadata:
        labels:
          app: mailer
          pod-template-hash: 77f4c8759d
      spec:
        containers:
        - image: registry.example/print-lab/mailer:4.2.0
          imagePullPolicy: IfNotPresent
          name: mailer
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    labels:
      app: orders
      pod-template-hash: 858987f5f8
    name: orders-858987f5f8
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: orders
      uid: d4385cbe-6bb3-4f84-bc15-e0119c8f3efd
    resourceVersion: "356"
    uid: 6ebb47db-84d6-45a2-8e63-64beea05e3ab
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: orders
        pod-template-hash: 858987f5f8
    template:
      metadata:
        labels:
          app: orders
          pod-template-hash: 858987f5f8
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: database
          image: registry.example/print-lab/orders:1.8.3
          imagePullPolicy: IfNotPresent
          name: orders
          ports:
          - containerPort: 8080
            protocol: TCP
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    labels:
      app: retouch
      pod-template-hash: 68dc47d4f9
    name: retouch-68dc47d4f9
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: retouch
      uid: 38309a8d-6db7-4fcf-be2e-d874808ce879
    resourceVersion: "350"
    uid: faeb79e7-e4b2-4db1-8c79-ee16ec10f6f0
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: retouch
        pod-template-hash: 68dc47d4f9
    template:
      metadata:
        labels:
          app: retouch
          pod-template-hash: 68dc47d4f9
      spec:
        containers:
        - image: registry.example/print-lab/retouch:0.9.1
          imagePullPolicy: IfNotPresent
          name: retouch
          resources:
            requests:
              cpu: 100m
              memory: 12Gi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: archive
    namespace: printing
    resourceVersion: "364"
    uid: 3aa253e6-11f8-4655-b4ba-a86241df4e07
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: archive
    serviceName: ""
    template:
      metadata:
        labels:
          app: archive
      spec:
        containers:
        - image: registry.example/print-lab/archive:2.0.4
          imagePullPolicy: IfNotPresent
          name: archive
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 50Gi
        storageClassName: local
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: archive-5c5f8dc999
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: archive-5c5f8dc999
    updatedReplicas: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: invoices
    namespace: billing
    resourceVersion: "347"
    uid: 4390f694-06ea-4bd3-b339-0160162efe40
  spec:
    minAvailable: 1
    selector:
      matchLabels:
        app: invoices
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      message: ""
      observedGeneration: 1
      reason: InsufficientPods
      status: "False"
      type: DisruptionAllowed
    currentHealthy: 1
    desiredHealthy: 1
    disruptionsAllowed: 0
    expectedPods: 2
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    generation: 1
    name: orders
    namespace: printing
    resourceVersion: "357"
    uid: fa936584-d33a-4ddb-86bc-fcb0ce30e931
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app: orders
  status:
    conditions:
    - lastTransitionTime: "2027-01-10T08:46:19Z"
      message: ""
      observedGeneration: 1
      reason: SufficientPods
      status: "True"
      type: DisruptionAllowed
    currentHealthy: 2
    desiredHealthy: 1
    disruptionsAllowed: 1
    expectedPods: 2
    observedGeneration: 1
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: billing
    resourceVersion: "237"
    uid: 7ad95459-5266-4b8a-a80b-ccecb28a0d7b
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: default
    resourceVersion: "238"
    uid: 4d442463-2da6-49af-811d-a87ecdaae0c9
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: kube-node-lease
    resourceVersion: "239"
    uid: e1ee8e2d-5de7-4a1c-a2f8-6dd44ef29c93
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: kube-public
    resourceVersion: "240"
    uid: 55d7b208-4e67-4955-84e4-db39c4aa53d6
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: attachdetach-controller
    namespace: kube-system
    resourceVersion: "235"
    uid: 415aa8d5-95d2-423f-a211-1f3d10ba14bd
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: certificate-controller
    namespace: kube-system
    resourceVersion: "203"
    uid: d168b373-d878-4058-aeba-084e96a653db
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: clusterrole-aggregation-controller
    namespace: kube-system
    resourceVersion: "236"
    uid: 9ced2475-9f83-4050-9455-d1e72c6473e4
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    name: cronjob-controller
    namespace: kube-system
    resourceVersion: "222"
    uid: 271e9815-23ee-4858-838f-ecfc1dcd7495
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: daemon-set-controller
    namespace: kube-system
    resourceVersion: "202"
    uid: 31fc2366-4952-4c08-8f42-bc57b82386d5
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: kube-system
    resourceVersion: "241"
    uid: 4099840a-0923-4481-a2f3-146aad2761da
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    name: deployment-controller
    namespace: kube-system
    resourceVersion: "224"
    uid: 0a364682-f419-41a4-9aa5-e36da5ea475e
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: disruption-controller
    namespace: kube-system
    resourceVersion: "234"
    uid: 44fe9d7e-3799-4767-a227-4971742a6c38
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: endpoint-controller
    namespace: kube-system
    resourceVersion: "218"
    uid: 92ba44f3-a4e4-4f18-b3cb-920dfc64d330
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: endpointslice-controller
    namespace: kube-system
    resourceVersion: "228"
    uid: 5221d6f6-7245-4da1-a0b0-c5d9845fe70a
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: endpointslicemirroring-controller
    namespace: kube-system
    resourceVersion: "229"
    uid: 43f5b505-dcbf-4025-b70a-439c01f4355e
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: ephemeral-volume-controller
    namespace: kube-system
    resourceVersion: "227"
    uid: ffb01066-42bb-4d58-8ef6-8d02643c6abb
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: expand-controller
    namespace: kube-system
    resourceVersion: "207"
    uid: 3f4e23e2-7b9a-420e-af4e-6dc4c35193cd
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: generic-garbage-collector
    namespace: kube-system
    resourceVersion: "219"
    uid: 0448d043-950b-468a-ba34-b5cf337c2e52
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: horizontal-pod-autoscaler
    namespace: kube-system
    resourceVersion: "213"
    uid: fe2986fd-3879-42e9-924d-9b605ac39242
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: job-controller
    namespace: kube-system
    resourceVersion: "232"
    uid: 2d3652c6-3788-4858-af7b-015642e5aa33
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: legacy-service-account-token-cleaner
    namespace: kube-system
    resourceVersion: "217"
    uid: 34ebeca5-dcac-4170-9ab1-db1a46e39f19
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: namespace-controller
    namespace: kube-system
    resourceVersion: "231"
    uid: 511621c8-e382-4ac9-bad0-ae2e6de3307d
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: node-controller
    namespace: kube-system
    resourceVersion: "209"
    uid: ba4aedfd-a351-4b64-8696-30c2e36f53ae
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: persistent-volume-binder
    namespace: kube-system
    resourceVersion: "214"
    uid: 37d31e77-e2d4-45dd-930b-b398a3ec0134
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:03Z"
    name: pod-garbage-collector
    namespace: kube-system
    resourceVersion: "230"
    uid: a9797c06-87f8-40d7-b59b-27129c24fd39
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    name: pv-protection-controller
    namespace: kube-system
    resourceVersion: "225"
    uid: 34db3d2a-45d3-4d09-bed6-808063fea5b6
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: pvc-protection-controller
    namespace: kube-system
    resourceVersion: "215"
    uid: 367cbdd1-f3b6-497d-97cf-88054ed59e49
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: replicaset-controller
    namespace: kube-system
    resourceVersion: "233"
    uid: 0d0d0284-c6e0-4d63-b018-96ed609c38cb
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    name: replication-controller
    namespace: kube-system
    resourceVersion: "223"
    uid: 3fa7722a-ad41-4b5f-825e-85c713be1327
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: resource-claim-controller
    namespace: kube-system
    resourceVersion: "211"
    uid: 5ff27241-4989-4af7-9d0e-3f9db08b84e3
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: resourcequota-controller
    namespace: kube-system
    resourceVersion: "212"
    uid: 7e6e6393-f46a-4da2-aaae-309353cee552
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:01Z"
    name: root-ca-cert-publisher
    namespace: kube-system
    resourceVersion: "216"
    uid: ad61ffd8-ad94-4398-8084-c7b212697ae5
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: service-account-controller
    namespace: kube-system
    resourceVersion: "205"
    uid: 6b846704-1bf5-49c4-bbd2-e896235a5675
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: service-cidrs-controller
    namespace: kube-system
    resourceVersion: "208"
    uid: 8f699321-93e2-46ad-bdc3-6be7b21928fc
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: statefulset-controller
    namespace: kube-system
    resourceVersion: "206"
    uid: 49a126e9-3c2a-4402-9adf-cd07495d5e18
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:02Z"
    name: ttl-after-finished-controller
    namespace: kube-system
    resourceVersion: "226"
    uid: 682e044f-e094-4932-8f88-ffc70fb62a19
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: ttl-controller
    namespace: kube-system
    resourceVersion: "204"
    uid: 14e4e2d2-8efb-47e8-a5b4-caeda6b6006a
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: validatingadmissionpolicy-status-controller
    namespace: kube-system
    resourceVersion: "201"
    uid: 92f237fe-abc1-4fba-bef1-20ab88beb4d7
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:00Z"
    name: volumeattributesclass-protection-controller
    namespace: kube-system
    resourceVersion: "210"
    uid: 3b9c5c8c-771c-468a-a0e9-fa0a9b8c6faf
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-10T08:46:04Z"
    name: default
    namespace: printing
    resourceVersion: "242"
    uid: a561e499-5d9f-4418-8663-07cdbadb2e0b
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:bootstrap-signer
    namespace: kube-public
    resourceVersion: "188"
    uid: 1de699df-6d4f-4e4a-a83c-422454af81c3
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resourceNames:
    - cluster-info
    resources:
    - configmaps
    verbs:
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: extension-apiserver-authentication-reader
    namespace: kube-system
    resourceVersion: "182"
    uid: b2a27fe0-5c78-41b7-8275-90a106d852a6
  rules:
  - apiGroups:
    - ""
    resourceNames:
    - extension-apiserver-authentication
    resources:
    - configmaps
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system::leader-locking-kube-controller-manager
    namespace: kube-system
    resourceVersion: "186"
    uid: 1442a2a4-ff9a-4004-b1cf-f3b417b1c377
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - watch
  - apiGroups:
    - ""
    resourceNames:
    - kube-controller-manager
    resources:
    - configmaps
    verbs:
    - get
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - get
    - list
    - update
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leasecandidates
    verbs:
    - create
    - get
    - list
    - update
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system::leader-locking-kube-scheduler
    namespace: kube-system
    resourceVersion: "187"
    uid: 2beedd5b-ab56-4fff-a9f2-3fa02c5e37f1
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - watch
  - apiGroups:
    - ""
    resourceNames:
    - kube-scheduler
    resources:
    - configmaps
    verbs:
    - get
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - get
    - list
    - update
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leasecandidates
    verbs:
    - create
    - get
    - list
    - update
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:bootstrap-signer
    namespace: kube-system
    resourceVersion: "183"
    uid: c92c5499-1185-4806-b733-ca2f8f47ca4a
  rules:
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:cloud-provider
    namespace: kube-system
    resourceVersion: "184"
    uid: 27640657-d9af-498c-a677-8c48eef0a610
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - create
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:token-cleaner
    namespace: kube-system
    resourceVersion: "185"
    uid: 2ff76888-6ca0-41ff-8632-a3a5246e5f88
  rules:
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:bootstrap-signer
    namespace: kube-public
    resourceVersion: "195"
    uid: 4137ce9a-a8ed-4a6e-ae14-5227d6ef9a87
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system:controller:bootstrap-signer
  subjects:
  - kind: ServiceAccount
    name: bootstrap-signer
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system::extension-apiserver-authentication-reader
    namespace: kube-system
    resourceVersion: "189"
    uid: 1d14c5cc-6dc1-4772-9cc5-fbac6a4563d5
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: extension-apiserver-authentication-reader
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-controller-manager
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-scheduler
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system::leader-locking-kube-controller-manager
    namespace: kube-system
    resourceVersion: "190"
    uid: 097ee25e-0cfa-4b67-ad92-4d4855e37912
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system::leader-locking-kube-controller-manager
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-controller-manager
  - kind: ServiceAccount
    name: kube-controller-manager
    namespace: kube-system
  - kind: ServiceAccount
    name: leader-election-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system::leader-locking-kube-scheduler
    namespace: kube-system
    resourceVersion: "191"
    uid: 45927d4d-35d7-46b8-ad46-0c73350b9353
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system::leader-locking-kube-scheduler
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-scheduler
  - kind: ServiceAccount
    name: kube-scheduler
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:bootstrap-signer
    namespace: kube-system
    resourceVersion: "192"
    uid: c2887e05-bdd5-4360-928c-86b4596ef46f
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system:controller:bootstrap-signer
  subjects:
  - kind: ServiceAccount
    name: bootstrap-signer
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:cloud-provider
    namespace: kube-system
    resourceVersion: "193"
    uid: 0c4183e5-6f7f-46ef-9b45-500e0bae6978
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system:controller:cloud-provider
  subjects:
  - kind: ServiceAccount
    name: cloud-provider
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:token-cleaner
    namespace: kube-system
    resourceVersion: "194"
    uid: 0895bf50-be7a-4090-a8cf-55603d48bc95
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: system:controller:token-cleaner
  subjects:
  - kind: ServiceAccount
    name: token-cleaner
    namespace: kube-system
- aggregationRule:
    clusterRoleSelectors:
    - matchLabels:
        rbac.authorization.k8s.io/aggregate-to-admin: "true"
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: admin
    resourceVersion: "250"
    uid: 0b3576ff-ac78-4f95-85fd-6d648d4bf04c
  rules:
  - apiGroups:
    - ""
    resources:
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    - secrets
    - services/proxy
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - impersonate
  - apiGroups:
    - ""
    resources:
    - pods
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/eviction
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - configmaps
    - events
    - persistentvolumeclaims
    - replicationcontrollers
    - replicationcontrollers/scale
    - secrets
    - serviceaccounts
    - services
    - services/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - serviceaccounts/token
    verbs:
    - create
  - apiGroups:
    - apps
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - replicasets
    - replicasets/scale
    - statefulsets
    - statefulsets/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - ingresses
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicationcontrollers/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - networkpolicies
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaimtemplates
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - configmaps
    - endpoints
    - persistentvolumeclaims
    - persistentvolumeclaims/status
    - pods
    - replicationcontrollers
    - replicationcontrollers/scale
    - serviceaccounts
    - services
    - services/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - bindings
    - events
    - limitranges
    - namespaces/status
    - pods/log
    - pods/status
    - replicationcontrollers/status
    - resourcequotas
    - resourcequotas/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - replicasets
    - replicasets/scale
    - replicasets/status
    - statefulsets
    - statefulsets/scale
    - statefulsets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    - horizontalpodautoscalers/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - cronjobs/status
    - jobs
    - jobs/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - ingresses
    - ingresses/status
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicasets/status
    - replicationcontrollers/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    - poddisruptionbudgets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - ingresses/status
    - networkpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaims/status
    - resourceclaimtemplates
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - authorization.k8s.io
    resources:
    - localsubjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - rbac.authorization.k8s.io
    resources:
    - rolebindings
    - roles
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: cluster-admin
    resourceVersion: "65"
    uid: 7cc49fdc-4a9f-42de-945d-67a9d429f022
  rules:
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - '*'
  - nonResourceURLs:
    - '*'
    verbs:
    - '*'
- aggregationRule:
    clusterRoleSelectors:
    - matchLabels:
        rbac.authorization.k8s.io/aggregate-to-edit: "true"
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
      rbac.authorization.k8s.io/aggregate-to-admin: "true"
    name: edit
    resourceVersion: "249"
    uid: bda649c2-ad9a-4cea-a8fd-e2971e09d0b7
  rules:
  - apiGroups:
    - ""
    resources:
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    - secrets
    - services/proxy
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - impersonate
  - apiGroups:
    - ""
    resources:
    - pods
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/eviction
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - configmaps
    - events
    - persistentvolumeclaims
    - replicationcontrollers
    - replicationcontrollers/scale
    - secrets
    - serviceaccounts
    - services
    - services/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - serviceaccounts/token
    verbs:
    - create
  - apiGroups:
    - apps
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - replicasets
    - replicasets/scale
    - statefulsets
    - statefulsets/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - ingresses
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicationcontrollers/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - networkpolicies
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaimtemplates
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - configmaps
    - endpoints
    - persistentvolumeclaims
    - persistentvolumeclaims/status
    - pods
    - replicationcontrollers
    - replicationcontrollers/scale
    - serviceaccounts
    - services
    - services/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - bindings
    - events
    - limitranges
    - namespaces/status
    - pods/log
    - pods/status
    - replicationcontrollers/status
    - resourcequotas
    - resourcequotas/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - replicasets
    - replicasets/scale
    - replicasets/status
    - statefulsets
    - statefulsets/scale
    - statefulsets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    - horizontalpodautoscalers/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - cronjobs/status
    - jobs
    - jobs/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - ingresses
    - ingresses/status
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicasets/status
    - replicationcontrollers/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    - poddisruptionbudgets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - ingresses/status
    - networkpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaims/status
    - resourceclaimtemplates
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
      rbac.authorization.k8s.io/aggregate-to-admin: "true"
    name: system:aggregate-to-admin
    resourceVersion: "73"
    uid: 689de05b-9f3b-4e34-824f-b472684d7f4d
  rules:
  - apiGroups:
    - authorization.k8s.io
    resources:
    - localsubjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - rbac.authorization.k8s.io
    resources:
    - rolebindings
    - roles
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
      rbac.authorization.k8s.io/aggregate-to-edit: "true"
    name: system:aggregate-to-edit
    resourceVersion: "74"
    uid: 1a8332ff-111c-4de5-a374-7561fa808cdf
  rules:
  - apiGroups:
    - ""
    resources:
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    - secrets
    - services/proxy
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - impersonate
  - apiGroups:
    - ""
    resources:
    - pods
    - pods/attach
    - pods/exec
    - pods/portforward
    - pods/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/eviction
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - configmaps
    - events
    - persistentvolumeclaims
    - replicationcontrollers
    - replicationcontrollers/scale
    - secrets
    - serviceaccounts
    - services
    - services/proxy
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - serviceaccounts/token
    verbs:
    - create
  - apiGroups:
    - apps
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - replicasets
    - replicasets/scale
    - statefulsets
    - statefulsets/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - deployments
    - deployments/rollback
    - deployments/scale
    - ingresses
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicationcontrollers/scale
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - networkpolicies
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaimtemplates
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
      rbac.authorization.k8s.io/aggregate-to-view: "true"
    name: system:aggregate-to-view
    resourceVersion: "75"
    uid: c9de87e3-e68c-441e-a613-8e15ea204279
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    - endpoints
    - persistentvolumeclaims
    - persistentvolumeclaims/status
    - pods
    - replicationcontrollers
    - replicationcontrollers/scale
    - serviceaccounts
    - services
    - services/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - bindings
    - events
    - limitranges
    - namespaces/status
    - pods/log
    - pods/status
    - replicationcontrollers/status
    - resourcequotas
    - resourcequotas/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - replicasets
    - replicasets/scale
    - replicasets/status
    - statefulsets
    - statefulsets/scale
    - statefulsets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    - horizontalpodautoscalers/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - cronjobs/status
    - jobs
    - jobs/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - ingresses
    - ingresses/status
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicasets/status
    - replicationcontrollers/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    - poddisruptionbudgets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - ingresses/status
    - networkpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaims/status
    - resourceclaimtemplates
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:auth-delegator
    resourceVersion: "80"
    uid: 70ef2fa8-1536-417d-82e7-3a673053e7ee
  rules:
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:basic-user
    resourceVersion: "68"
    uid: c4b681ca-1a3f-4042-8dab-928e7b632775
  rules:
  - apiGroups:
    - authorization.k8s.io
    resources:
    - selfsubjectaccessreviews
    - selfsubjectrulesreviews
    verbs:
    - create
  - apiGroups:
    - authentication.k8s.io
    resources:
    - selfsubjectreviews
    verbs:
    - create
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:certificatesigningrequests:nodeclient
    resourceVersion: "85"
    uid: 27129f5f-69f7-44de-a486-60fad0053853
  rules:
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests/nodeclient
    verbs:
    - create
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
    resourceVersion: "86"
    uid: cd598633-ddab-4bce-91ba-b1c5f91ac9a2
  rules:
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests/selfnodeclient
    verbs:
    - create
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:kube-apiserver-client-approver
    resourceVersion: "90"
    uid: 5bf7d97c-bc01-42ae-8037-8eab878312b3
  rules:
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/kube-apiserver-client
    resources:
    - signers
    verbs:
    - approve
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:kube-apiserver-client-kubelet-approver
    resourceVersion: "91"
    uid: a0b41be7-5592-4aa2-83d5-ec1f6eb918ab
  rules:
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/kube-apiserver-client-kubelet
    resources:
    - signers
    verbs:
    - approve
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:kubelet-serving-approver
    resourceVersion: "89"
    uid: 1027aa44-34c6-4a27-b227-4535b74dbbd9
  rules:
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/kubelet-serving
    resources:
    - signers
    verbs:
    - approve
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:certificates.k8s.io:legacy-unknown-approver
    resourceVersion: "88"
    uid: 65eba170-8b58-436d-89bc-b0f9f83ab739
  rules:
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/legacy-unknown
    resources:
    - signers
    verbs:
    - approve
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:attachdetach-controller
    resourceVersion: "96"
    uid: 3dbcfc49-7955-4aea-a440-07e844e9cc2d
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    - persistentvolumes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - storage.k8s.io
    resources:
    - volumeattachments
    verbs:
    - create
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csidrivers
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csinodes
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:certificate-controller
    resourceVersion: "124"
    uid: c414868b-1820-4036-a90a-aba8b059adf7
  rules:
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests/approval
    - certificatesigningrequests/status
    verbs:
    - update
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/kube-apiserver-client-kubelet
    resources:
    - signers
    verbs:
    - approve
  - apiGroups:
    - certificates.k8s.io
    resourceNames:
    - kubernetes.io/kube-apiserver-client
    - kubernetes.io/kube-apiserver-client-kubelet
    - kubernetes.io/kubelet-serving
    - kubernetes.io/legacy-unknown
    resources:
    - signers
    verbs:
    - sign
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:clusterrole-aggregation-controller
    resourceVersion: "97"
    uid: e2553183-ef6e-4b99-a981-b04356fb4d6a
  rules:
  - apiGroups:
    - rbac.authorization.k8s.io
    resources:
    - clusterroles
    verbs:
    - escalate
    - get
    - list
    - patch
    - update
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:cronjob-controller
    resourceVersion: "98"
    uid: 78a25fb5-7db3-40cf-b36e-4791cf02583f
  rules:
  - apiGroups:
    - batch
    resources:
    - cronjobs
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - batch
    resources:
    - jobs
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs/status
    verbs:
    - update
  - apiGroups:
    - batch
    resources:
    - cronjobs/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:daemon-set-controller
    resourceVersion: "99"
    uid: efb50d04-b31f-4f67-9566-dcabf2949e99
  rules:
  - apiGroups:
    - apps
    - extensions
    resources:
    - daemonsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    - extensions
    resources:
    - daemonsets/status
    verbs:
    - update
  - apiGroups:
    - apps
    - extensions
    resources:
    - daemonsets/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/binding
    verbs:
    - create
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:deployment-controller
    resourceVersion: "100"
    uid: 67a875c4-deb0-4703-9545-6886b1086b70
  rules:
  - apiGroups:
    - apps
    - extensions
    resources:
    - deployments
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - apps
    - extensions
    resources:
    - deployments/status
    verbs:
    - update
  - apiGroups:
    - apps
    - extensions
    resources:
    - deployments/finalizers
    verbs:
    - update
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:disruption-controller
    resourceVersion: "101"
    uid: c8c76eb6-48c1-4e23-88c5-4ccf8a18f4c3
  rules:
  - apiGroups:
    - apps
    - extensions
    resources:
    - deployments
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - replicationcontrollers
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - statefulsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets/status
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
    - update
  - apiGroups:
    - '*'
    resources:
    - '*/scale'
    verbs:
    - get
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpoint-controller
    resourceVersion: "102"
    uid: c429fcfe-6846-4043-860f-d8936a8b832c
  rules:
  - apiGroups:
    - ""
    resources:
    - pods
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - endpoints
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - endpoints/restricted
    verbs:
    - create
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpointslice-controller
    resourceVersion: "103"
    uid: 515bfe93-9b7c-43f7-99e5-0e8f522bae1b
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    - pods
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services/finalizers
    verbs:
    - update
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpointslicemirroring-controller
    resourceVersion: "104"
    uid: 3a6ce55f-5f94-47fa-b2a4-d9154d062655
  rules:
  - apiGroups:
    - ""
    resources:
    - endpoints
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - endpoints/finalizers
    verbs:
    - update
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ephemeral-volume-controller
    resourceVersion: "106"
    uid: 1ac4b7cb-eeda-40d6-b008-65bd96f64acd
  rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - create
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:expand-controller
    resourceVersion: "105"
    uid: be30736b-2b4f-4277-88a5-4b9cdba6bae3
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:generic-garbage-collector
    resourceVersion: "108"
    uid: 9537634c-a268-48c9-8943-f122d652cba5
  rules:
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:horizontal-pod-autoscaler
    resourceVersion: "109"
    uid: 6423706e-b10a-44e8-a9f1-dda61ca64ae7
  rules:
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers/status
    verbs:
    - update
  - apiGroups:
    - '*'
    resources:
    - '*/scale'
    verbs:
    - get
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
    - watch
  - apiGroups:
    - metrics.k8s.io
    resources:
    - pods
    verbs:
    - list
    - watch
  - apiGroups:
    - custom.metrics.k8s.io
    resources:
    - '*'
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - external.metrics.k8s.io
    resources:
    - '*'
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:job-controller
    resourceVersion: "110"
    uid: 9d8711a3-80fb-4f90-a650-5e3b7bdd766f
  rules:
  - apiGroups:
    - batch
    resources:
    - jobs
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - batch
    resources:
    - jobs/status
    verbs:
    - update
  - apiGroups:
    - batch
    resources:
    - jobs/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:legacy-service-account-token-cleaner
    resourceVersion: "131"
    uid: a6c45625-542f-48ec-a931-ed2b908dada6
  rules:
  - apiGroups:
    - ""
    resourceNames:
    - kube-apiserver-legacy-service-account-token-tracking
    resources:
    - configmaps
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - delete
    - patch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:namespace-controller
    resourceVersion: "111"
    uid: 206ce700-133f-465a-8b3f-59c2f2cceb6f
  rules:
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces/finalize
    - namespaces/status
    verbs:
    - update
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - delete
    - deletecollection
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:node-controller
    resourceVersion: "112"
    uid: e4c87e35-cfe2-467e-83dc-d49bbd584e2d
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:persistent-volume-binder
    resourceVersion: "113"
    uid: 25589149-91ec-4b25-9e14-0ada1cd0b0fb
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumes/status
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims/status
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - storageclasses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - watch
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pod-garbage-collector
    resourceVersion: "114"
    uid: 6b127ac9-ec68-46b9-a36c-d28c753eeac5
  rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pv-protection-controller
    resourceVersion: "126"
    uid: cc5a8299-7445-4fd2-8014-d4e6e368d1c3
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pvc-protection-controller
    resourceVersion: "125"
    uid: b0bfb978-e920-4a52-983c-a256493a38ff
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:replicaset-controller
    resourceVersion: "115"
    uid: 320886f9-efde-4741-a29b-57a94a017542
  rules:
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets/status
    verbs:
    - update
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:replication-controller
    resourceVersion: "116"
    uid: c7d40595-4df6-4f06-ae66-6410bf561fe9
  rules:
  - apiGroups:
    - ""
    resources:
    - replicationcontrollers
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - replicationcontrollers/status
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - replicationcontrollers/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:resource-claim-controller
    resourceVersion: "107"
    uid: e4cd42ca-7df8-4373-b731-c8121b938e90
  rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/finalizers
    verbs:
    - update
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    verbs:
    - create
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaims/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:resourcequota-controller
    resourceVersion: "117"
    uid: 9b83c5de-39a8-4abf-8a37-517f754ae8a3
  rules:
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - resourcequotas/status
    verbs:
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:root-ca-cert-publisher
    resourceVersion: "129"
    uid: d0c86f82-0f01-4741-9862-6dd9771c9cc5
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - create
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:route-controller
    resourceVersion: "118"
    uid: e5da3b13-3bcf-447b-bfab-171ab21239fb
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes/status
    verbs:
    - patch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:selinux-warning-controller
    resourceVersion: "132"
    uid: c4143bf5-0373-468b-bea6-2169a84462cc
  rules:
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csidrivers
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-account-controller
    resourceVersion: "119"
    uid: 8574b842-69c0-4dd1-bd2b-54757f02f985
  rules:
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - create
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-cidrs-controller
    resourceVersion: "121"
    uid: 9798260a-2f91-4d86-83aa-f22001a0a385
  rules:
  - apiGroups:
    - networking.k8s.io
    resources:
    - servicecidrs
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - servicecidrs/finalizers
    verbs:
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - servicecidrs/status
    verbs:
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - ipaddresses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-controller
    resourceVersion: "120"
    uid: 5ec573ac-5e7f-4559-a67b-4862416616d3
  rules:
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:statefulset-controller
    resourceVersion: "122"
    uid: 9c6ac65d-a7ce-4a1e-888f-4aec25d60c3b
  rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - statefulsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - statefulsets/status
    verbs:
    - update
  - apiGroups:
    - apps
    resources:
    - statefulsets/finalizers
    verbs:
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
    - get
    - patch
    - update
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - create
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - delete
    - update
  - apiGroups:
    - ""
    resources:
    - pods/finalizers
    verbs:
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ttl-after-finished-controller
    resourceVersion: "128"
    uid: 0ec0edd2-9b09-4008-8f03-1dc9b307da91
  rules:
  - apiGroups:
    - batch
    resources:
    - jobs
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ttl-controller
    resourceVersion: "123"
    uid: 641bccdc-f3e8-4a18-86fb-858092b1d476
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:validatingadmissionpolicy-status-controller
    resourceVersion: "130"
    uid: 4b5a810d-61c3-4aca-8864-c6133ab17fea
  rules:
  - apiGroups:
    - admissionregistration.k8s.io
    resources:
    - validatingadmissionpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - admissionregistration.k8s.io
    resources:
    - validatingadmissionpolicies/status
    verbs:
    - get
    - patch
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:volumeattributesclass-protection-controller
    resourceVersion: "127"
    uid: d7a0b1dc-7224-4d04-aaa1-0b9f14acb2e4
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - volumeattributesclasses
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:discovery
    resourceVersion: "66"
    uid: a029edb0-0d8c-4da4-bbeb-fb93484c0863
  rules:
  - nonResourceURLs:
    - /api
    - /api/*
    - /apis
    - /apis/*
    - /healthz
    - /livez
    - /openapi
    - /openapi/*
    - /readyz
    - /version
    - /version/
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:heapster
    resourceVersion: "76"
    uid: 54aabe59-801e-4fe1-94ff-f64b321ff7f0
  rules:
  - apiGroups:
    - ""
    resources:
    - events
    - namespaces
    - nodes
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - extensions
    resources:
    - deployments
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-aggregator
    resourceVersion: "81"
    uid: e59e6fe5-4f03-4bc6-9ba7-c395740a0390
  rules:
  - apiGroups:
    - ""
    resources:
    - endpoints
    - services
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-controller-manager
    resourceVersion: "82"
    uid: d773ec99-b270-4ef4-967b-0cce6954c213
  rules:
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - kube-controller-manager
    resources:
    - leases
    verbs:
    - get
    - update
  - apiGroups:
    - ""
    resources:
    - secrets
    - serviceaccounts
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - delete
  - apiGroups:
    - ""
    resources:
    - configmaps
    - namespaces
    - secrets
    - serviceaccounts
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - secrets
    - serviceaccounts
    verbs:
    - update
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - serviceaccounts/token
    verbs:
    - create
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-dns
    resourceVersion: "83"
    uid: 484fd04d-8fe2-44b1-ba87-f55b6149b28d
  rules:
  - apiGroups:
    - ""
    resources:
    - endpoints
    - services
    verbs:
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-scheduler
    resourceVersion: "95"
    uid: 2156a922-aa1e-432f-9f25-dc4d9998ff72
  rules:
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - kube-scheduler
    resources:
    - leases
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leasecandidates
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - bindings
    - pods/binding
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - replicationcontrollers
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    - extensions
    resources:
    - replicasets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - statefulsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    - persistentvolumes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - storage.k8s.io
    resources:
    - csinodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - volumeattachments
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csidrivers
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csistoragecapacities
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - deviceclasses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims/status
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/finalizers
    verbs:
    - update
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceslices
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kubelet-api-admin
    resourceVersion: "93"
    uid: 33d8eb16-cebe-4b90-8114-d738e65f426c
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - proxy
  - apiGroups:
    - ""
    resources:
    - nodes/log
    - nodes/metrics
    - nodes/proxy
    - nodes/stats
    verbs:
    - '*'
  - apiGroups:
    - ""
    resources:
    - nodes/configz
    - nodes/healthz
    - nodes/pods
    verbs:
    - '*'
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:monitoring
    resourceVersion: "67"
    uid: 69dbb159-3ebd-43aa-8052-dd22aadce39c
  rules:
  - nonResourceURLs:
    - /healthz
    - /healthz/*
    - /livez
    - /livez/*
    - /metrics
    - /metrics/slis
    - /readyz
    - /readyz/*
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - nodes/metrics
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node
    resourceVersion: "77"
    uid: ff11591d-c3db-4f26-9bc5-1ce621276626
  rules:
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - localsubjectaccessreviews
    - subjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - create
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - create
    - delete
  - apiGroups:
    - ""
    resources:
    - pods/status
    verbs:
    - patch
    - update
  - apiGroups:
    - ""
    resources:
    - pods/eviction
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - configmaps
    - secrets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    - persistentvolumes
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - endpoints
    verbs:
    - get
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests
    verbs:
    - create
    - get
    - list
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - delete
    - get
    - patch
    - update
  - apiGroups:
    - storage.k8s.io
    resources:
    - volumeattachments
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - serviceaccounts/token
    verbs:
    - create
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims/status
    verbs:
    - get
    - patch
    - update
  - apiGroups:
    - storage.k8s.io
    resources:
    - csidrivers
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - csinodes
    verbs:
    - create
    - delete
    - get
    - patch
    - update
  - apiGroups:
    - node.k8s.io
    resources:
    - runtimeclasses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    verbs:
    - get
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceslices
    verbs:
    - deletecollection
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node-bootstrapper
    resourceVersion: "79"
    uid: b0112d10-4538-4faf-8baf-5a10f8c240f5
  rules:
  - apiGroups:
    - certificates.k8s.io
    resources:
    - certificatesigningrequests
    verbs:
    - create
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node-problem-detector
    resourceVersion: "78"
    uid: 0604614f-0af1-4c87-803a-fa7d9171de4a
  rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - nodes/status
    verbs:
    - patch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node-proxier
    resourceVersion: "94"
    uid: eadc54d2-ef2f-44f5-8e21-ce30fa27a733
  rules:
  - apiGroups:
    - ""
    resources:
    - endpoints
    - services
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
  - apiGroups:
    - networking.k8s.io
    resources:
    - servicecidrs
    verbs:
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:persistent-volume-provisioner
    resourceVersion: "84"
    uid: d813922a-673e-41ee-b43b-ec6b48bc3654
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - create
    - delete
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - update
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - storageclasses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - watch
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
    - update
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:public-info-viewer
    resourceVersion: "69"
    uid: d18e9fba-c25c-428f-95cf-7cfc8b651d7b
  rules:
  - nonResourceURLs:
    - /healthz
    - /livez
    - /readyz
    - /version
    - /version/
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:service-account-issuer-discovery
    resourceVersion: "92"
    uid: 0ddfce27-0b13-4890-a8f5-0d77e8b26fe0
  rules:
  - nonResourceURLs:
    - /.well-known/openid-configuration
    - /.well-known/openid-configuration/
    - /openid/v1/jwks
    - /openid/v1/jwks/
    verbs:
    - get
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:volume-scheduler
    resourceVersion: "87"
    uid: 6c98c735-d51d-42a9-8751-7cdc0e24bfe7
  rules:
  - apiGroups:
    - ""
    resources:
    - persistentvolumes
    verbs:
    - get
    - list
    - patch
    - update
    - watch
  - apiGroups:
    - storage.k8s.io
    resources:
    - storageclasses
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    verbs:
    - get
    - list
    - patch
    - update
    - watch
- aggregationRule:
    clusterRoleSelectors:
    - matchLabels:
        rbac.authorization.k8s.io/aggregate-to-view: "true"
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:57Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
      rbac.authorization.k8s.io/aggregate-to-edit: "true"
    name: view
    resourceVersion: "247"
    uid: 6ee00d2d-e6b5-4440-b3a8-813d9dd6df39
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    - endpoints
    - persistentvolumeclaims
    - persistentvolumeclaims/status
    - pods
    - replicationcontrollers
    - replicationcontrollers/scale
    - serviceaccounts
    - services
    - services/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - bindings
    - events
    - limitranges
    - namespaces/status
    - pods/log
    - pods/status
    - replicationcontrollers/status
    - resourcequotas
    - resourcequotas/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - replicasets
    - replicasets/scale
    - replicasets/status
    - statefulsets
    - statefulsets/scale
    - statefulsets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    - horizontalpodautoscalers/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - cronjobs/status
    - jobs
    - jobs/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - extensions
    resources:
    - daemonsets
    - daemonsets/status
    - deployments
    - deployments/scale
    - deployments/status
    - ingresses
    - ingresses/status
    - networkpolicies
    - replicasets
    - replicasets/scale
    - replicasets/status
    - replicationcontrollers/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    - poddisruptionbudgets/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    - ingresses/status
    - networkpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    - resourceclaims/status
    - resourceclaimtemplates
    verbs:
    - get
    - list
    - watch
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: cluster-admin
    resourceVersion: "133"
    uid: ad124c9f-4cb9-4c23-8e5a-4c26b580f8e3
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: cluster-admin
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:masters
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:basic-user
    resourceVersion: "136"
    uid: a803e28c-4df3-40c7-93fe-58fb00fec66b
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:basic-user
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:attachdetach-controller
    resourceVersion: "145"
    uid: dc2587ef-cf79-4caf-b51e-4be982cdbbf2
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:attachdetach-controller
  subjects:
  - kind: ServiceAccount
    name: attachdetach-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:certificate-controller
    resourceVersion: "173"
    uid: a28403c5-1dc8-4c15-8c4b-e328cbc7a899
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:certificate-controller
  subjects:
  - kind: ServiceAccount
    name: certificate-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:clusterrole-aggregation-controller
    resourceVersion: "146"
    uid: e86be0b2-a5c0-408a-9a47-837c40ff20f1
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:clusterrole-aggregation-controller
  subjects:
  - kind: ServiceAccount
    name: clusterrole-aggregation-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:cronjob-controller
    resourceVersion: "147"
    uid: 8b2ce707-ff94-41e7-9577-dd930b9bb1c6
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:cronjob-controller
  subjects:
  - kind: ServiceAccount
    name: cronjob-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:daemon-set-controller
    resourceVersion: "148"
    uid: e9b383ff-4436-4471-b59e-867d1b02fb1a
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:daemon-set-controller
  subjects:
  - kind: ServiceAccount
    name: daemon-set-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:deployment-controller
    resourceVersion: "149"
    uid: 35d2d1f3-4740-4f31-8b37-2c0841f02438
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:deployment-controller
  subjects:
  - kind: ServiceAccount
    name: deployment-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:disruption-controller
    resourceVersion: "150"
    uid: 9fd187d1-2b45-41a0-84a8-fec9aba6516f
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:disruption-controller
  subjects:
  - kind: ServiceAccount
    name: disruption-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpoint-controller
    resourceVersion: "151"
    uid: 159d93ee-9c7b-4710-a201-b1172e013c85
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:endpoint-controller
  subjects:
  - kind: ServiceAccount
    name: endpoint-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpointslice-controller
    resourceVersion: "152"
    uid: 26e1affb-557b-4814-a119-90bbc12d7447
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:endpointslice-controller
  subjects:
  - kind: ServiceAccount
    name: endpointslice-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:endpointslicemirroring-controller
    resourceVersion: "153"
    uid: 0e293102-173e-48ed-8a6e-c47361d15a93
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:endpointslicemirroring-controller
  subjects:
  - kind: ServiceAccount
    name: endpointslicemirroring-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ephemeral-volume-controller
    resourceVersion: "155"
    uid: 604479ea-08b8-4ae8-9e1c-b1c900f2afee
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:ephemeral-volume-controller
  subjects:
  - kind: ServiceAccount
    name: ephemeral-volume-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:expand-controller
    resourceVersion: "154"
    uid: 8ea6ba5b-4eeb-4277-b7fe-5b96ccd44a6e
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:expand-controller
  subjects:
  - kind: ServiceAccount
    name: expand-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:generic-garbage-collector
    resourceVersion: "157"
    uid: e6779f15-154f-40a0-a38f-23901fa9b99c
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:generic-garbage-collector
  subjects:
  - kind: ServiceAccount
    name: generic-garbage-collector
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:horizontal-pod-autoscaler
    resourceVersion: "158"
    uid: 624c9bf7-0a05-41d5-9a61-3e9e4eddd39d
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:horizontal-pod-autoscaler
  subjects:
  - kind: ServiceAccount
    name: horizontal-pod-autoscaler
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:job-controller
    resourceVersion: "159"
    uid: 7e251531-805a-4b13-8df7-1a1a017b31b5
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:job-controller
  subjects:
  - kind: ServiceAccount
    name: job-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:legacy-service-account-token-cleaner
    resourceVersion: "180"
    uid: 10ac1770-f63d-4afb-9fe6-a5c1541b4fbb
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:legacy-service-account-token-cleaner
  subjects:
  - kind: ServiceAccount
    name: legacy-service-account-token-cleaner
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:namespace-controller
    resourceVersion: "160"
    uid: 72610c4f-134c-49cd-b9cc-bebf79079cf9
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:namespace-controller
  subjects:
  - kind: ServiceAccount
    name: namespace-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:node-controller
    resourceVersion: "161"
    uid: bcebac02-ad9c-47b8-a77a-5bbca83fb801
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:node-controller
  subjects:
  - kind: ServiceAccount
    name: node-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:persistent-volume-binder
    resourceVersion: "162"
    uid: 1144151a-5770-4f4c-b3b5-532af4665017
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:persistent-volume-binder
  subjects:
  - kind: ServiceAccount
    name: persistent-volume-binder
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pod-garbage-collector
    resourceVersion: "163"
    uid: 4f82ff84-379f-4721-869b-459cb8d6d765
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:pod-garbage-collector
  subjects:
  - kind: ServiceAccount
    name: pod-garbage-collector
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pv-protection-controller
    resourceVersion: "175"
    uid: a96ce880-ae6a-408e-94f1-675c09eef93a
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:pv-protection-controller
  subjects:
  - kind: ServiceAccount
    name: pv-protection-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:pvc-protection-controller
    resourceVersion: "174"
    uid: 49bf649c-2cb0-43a2-a2b2-a5d013694d25
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:pvc-protection-controller
  subjects:
  - kind: ServiceAccount
    name: pvc-protection-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:replicaset-controller
    resourceVersion: "164"
    uid: f36e36a3-2963-4296-9f03-866f205a90d2
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:replicaset-controller
  subjects:
  - kind: ServiceAccount
    name: replicaset-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:replication-controller
    resourceVersion: "165"
    uid: e5d21c94-9193-49ab-84c1-8f28c3ced2dd
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:replication-controller
  subjects:
  - kind: ServiceAccount
    name: replication-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:resource-claim-controller
    resourceVersion: "156"
    uid: 761ed0be-b5cb-4860-abfb-d0c4d9f1f3ed
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:resource-claim-controller
  subjects:
  - kind: ServiceAccount
    name: resource-claim-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:resourcequota-controller
    resourceVersion: "166"
    uid: 0daab01f-5419-4672-b766-ca868ae0ea2b
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:resourcequota-controller
  subjects:
  - kind: ServiceAccount
    name: resourcequota-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:root-ca-cert-publisher
    resourceVersion: "178"
    uid: ff863a6a-5a61-4cf9-b605-9adeab05ef1e
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:root-ca-cert-publisher
  subjects:
  - kind: ServiceAccount
    name: root-ca-cert-publisher
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:route-controller
    resourceVersion: "167"
    uid: 4955c9a8-b48e-440c-a47e-efb35c151eee
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:route-controller
  subjects:
  - kind: ServiceAccount
    name: route-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:selinux-warning-controller
    resourceVersion: "181"
    uid: 45e9dfe3-7b24-49ed-968d-9ac0c2b03102
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:selinux-warning-controller
  subjects:
  - kind: ServiceAccount
    name: selinux-warning-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-account-controller
    resourceVersion: "168"
    uid: 138d9db0-3eab-41bd-b391-60a5885fd275
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:service-account-controller
  subjects:
  - kind: ServiceAccount
    name: service-account-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-cidrs-controller
    resourceVersion: "170"
    uid: e9e8dc96-3521-430c-89c2-4123df78d12b
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:service-cidrs-controller
  subjects:
  - kind: ServiceAccount
    name: service-cidrs-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:service-controller
    resourceVersion: "169"
    uid: 65f84bcd-402a-475c-b7f1-bbc7375113f9
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:service-controller
  subjects:
  - kind: ServiceAccount
    name: service-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:statefulset-controller
    resourceVersion: "171"
    uid: 9913da96-2f51-4425-afac-5cdd9ff60fe0
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:statefulset-controller
  subjects:
  - kind: ServiceAccount
    name: statefulset-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ttl-after-finished-controller
    resourceVersion: "177"
    uid: 248d2200-b5bf-436b-b9be-1d9c112ac9bf
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:ttl-after-finished-controller
  subjects:
  - kind: ServiceAccount
    name: ttl-after-finished-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:ttl-controller
    resourceVersion: "172"
    uid: 27afde17-a454-495a-b282-60a2026b65f9
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:ttl-controller
  subjects:
  - kind: ServiceAccount
    name: ttl-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:validatingadmissionpolicy-status-controller
    resourceVersion: "179"
    uid: ab72fa78-d39a-40ce-a26d-71e1b212071c
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:validatingadmissionpolicy-status-controller
  subjects:
  - kind: ServiceAccount
    name: validatingadmissionpolicy-status-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:controller:volumeattributesclass-protection-controller
    resourceVersion: "176"
    uid: cf27634e-0992-4b7f-b57b-a7dcbf278d27
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:controller:volumeattributesclass-protection-controller
  subjects:
  - kind: ServiceAccount
    name: volumeattributesclass-protection-controller
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:discovery
    resourceVersion: "135"
    uid: 36004eaf-9ee1-45ea-b1ec-65d60d273f35
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:discovery
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-controller-manager
    resourceVersion: "139"
    uid: c330105b-e209-40d2-8047-6d6e2c1215f0
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:kube-controller-manager
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-controller-manager
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-dns
    resourceVersion: "140"
    uid: 62fc6df2-0f49-41c8-b58e-e92db5cd9f4e
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:kube-dns
  subjects:
  - kind: ServiceAccount
    name: kube-dns
    namespace: kube-system
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:kube-scheduler
    resourceVersion: "141"
    uid: 229ded3f-6630-446b-817d-3e19d843d5e6
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:kube-scheduler
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-scheduler
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:monitoring
    resourceVersion: "134"
    uid: 522a6a67-4e76-4a60-b159-75da208460cf
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:monitoring
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:monitoring
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node
    resourceVersion: "143"
    uid: 7bdd80cc-3f0f-4c7c-af2a-bb5d80c21962
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:node
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:node-proxier
    resourceVersion: "138"
    uid: 81189777-cace-4d48-9240-d89135379654
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:node-proxier
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-proxy
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:public-info-viewer
    resourceVersion: "137"
    uid: cadd1082-af6f-4e64-bcbb-c7307a7f97f4
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:public-info-viewer
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:unauthenticated
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:service-account-issuer-discovery
    resourceVersion: "144"
    uid: e70ee648-64c6-4a79-a15e-a1321d34b5eb
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:service-account-issuer-discovery
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:serviceaccounts
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    annotations:
      rbac.authorization.kubernetes.io/autoupdate: "true"
    creationTimestamp: "2027-01-10T08:45:58Z"
    labels:
      kubernetes.io/bootstrapping: rbac-defaults
    name: system:volume-scheduler
    resourceVersion: "142"
    uid: 7a0155de-592e-4065-9893-c35e28b8de9a
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: system:volume-scheduler
  subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: system:kube-scheduler
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: log-agent
        spec:
          containers:
          - image: registry.example/print-lab/log-agent:3.1.0
            imagePullPolicy: IfNotPresent
            name: log-agent
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    annotations:
      deprecated.daemonset.template.generation: "1"
    creationTimestamp: "2027-01-10T08:46:19Z"
    labels:
      app: log-agent
      controller-revision-hash: 799bf4dd75
    name: log-agent-799bf4dd75
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: log-agent
      uid: 7183d450-ef61-4597-bac2-a1c79bada671
    resourceVersion: "315"
    uid: 366bb0dd-6b59-4e4d-bafe-c6a88fd1d08f
  revision: 1
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: archive
        spec:
          containers:
          - image: registry.example/print-lab/archive:2.0.4
            imagePullPolicy: IfNotPresent
            name: archive
            resources:
              requests:
                cpu: 100m
                memory: 256Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    labels:
      app: archive
      controller.kubernetes.io/hash: 5c5f8dc999
    name: archive-5c5f8dc999
    namespace: printing
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: archive
      uid: 3aa253e6-11f8-4655-b4ba-a86241df4e07
    resourceVersion: "362"
    uid: 606607c1-3947-4bc4-93b3-ec3e2e0c83c4
  revision: 1
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: billing
    resourceVersion: "251"
    uid: 89115604-37a8-4065-8f89-be7ea99a8456
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: default
    resourceVersion: "252"
    uid: 0213090a-05b3-44f9-a4c8-7e29b2ddd5ff
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: kube-node-lease
    resourceVersion: "253"
    uid: 318b5bdb-75ea-4d01-ba33-e4a7fad73c22
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: kube-public
    resourceVersion: "254"
    uid: 9c72a803-368e-4332-be1f-b674a4fb58a0
- apiVersion: v1
  data:
    since: "2027-01-10"
  kind: ConfigMap
  metadata:
    creationTimestamp: "2027-01-10T08:45:57Z"
    name: kube-apiserver-legacy-service-account-token-tracking
    namespace: kube-system
    resourceVersion: "10"
    uid: a3fe5223-7cc7-4f56-aeb8-6afa99df4876
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: kube-system
    resourceVersion: "255"
    uid: 6c0a9f72-8b4d-4f65-b16b-42cf78ed195f
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-10T08:46:05Z"
    name: kube-root-ca.crt
    namespace: printing
    resourceVersion: "256"
    uid: 150fc9f2-7567-4a16-8ae2-82381a0920bd
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 192.0.2.2
    conditions:
      ready: true
  kind: EndpointSlice
  metadata:
    creationTimestamp: "2027-01-10T08:45:58Z"
    generation: 1
    labels:
      kubernetes.io/service-name: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "200"
    uid: 21b35e23-a455-4163-beda-8c7aef157b8e
  ports:
  - name: https
    port: 16443
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.42.0.6
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: worker-2
    targetRef:
      kind: Pod
      name: orders-858987f5f8-k8zt9
      namespace: printing
      uid: 752f58eb-37f7-43d4-b8dc-1945601647e1
  - addresses:
    - 10.42.0.5
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: worker-1
    targetRef:
      kind: Pod
      name: orders-858987f5f8-45pz5
      namespace: printing
      uid: 778db5ee-c28a-4a97-b023-39f36e6e3925
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2027-01-10T08:46:19Z"
    creationTimestamp: "2027-01-10T08:46:19Z"
    generateName: orders-
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: orders
    name: orders-tcsxh
    namespace: printing
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: orders
      uid: 07aa1c2d-47dd-40a4-b6c0-0fc8ec078867
    resourceVersion: "310"
    uid: 7e6812f9-9ffd-4f03-92c7-fda3c5741b79
  ports:
  - name: ""
    port: 8080
    protocol: TCP
- action: Scheduling
  apiVersion: v1
  eventTime: "2027-01-10T08:46:17.693446Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: invoices-64f489c977-pkcdg
    namespace: billing
    resourceVersion: "285"
    uid: 3da6847b-c763-49da-b64b-41d35d23a313
  kind: Event
  lastTimestamp: null
  message: '0/4 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector,
    1 node(s) didn''t match pod anti-affinity rules, 1 node(s) had untolerated taint(s),
    1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/4 nodes
    are available: 1 No preemption victims found for incoming pod, 3 Preemption is
    not helpful for scheduling.'
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    name: invoices-64f489c977-pkcdg.18f95c167897c576
    namespace: billing
    resourceVersion: "288"
    uid: 34e0bbaf-62e1-41de-a584-0cdb1fda455c
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:19Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: invoices
    namespace: billing
    resourceVersion: "311"
    uid: 16ea7e04-cf4c-4ca2-b91a-a54035c49193
  kind: Event
  lastTimestamp: "2027-01-10T08:46:19Z"
  message: Scaled up replica set invoices-64f489c977 from 0 to 2
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: invoices.18f95c16f2c10c2f
    namespace: billing
    resourceVersion: "325"
    uid: 83f21a2c-69c1-4339-bb94-509430388615
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: ""
  source:
    component: deployment-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:14Z"
  involvedObject:
    apiVersion: v1
    kind: Node
    name: large-1
    uid: 15530fcd-2d31-4fca-b174-cc77b781d89a
  kind: Event
  lastTimestamp: "2027-01-10T08:46:14Z"
  message: 'Node large-1 event: Registered Node large-1 in Controller'
  metadata:
    creationTimestamp: "2027-01-10T08:46:14Z"
    name: large-1.18f95c15c5c7a8b5
    namespace: default
    resourceVersion: "279"
    uid: 8e436589-6229-4848-80e0-1df345b6b798
  reason: RegisteredNode
  reportingComponent: node-controller
  reportingInstance: ""
  source:
    component: node-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:14Z"
  involvedObject:
    apiVersion: v1
    kind: Node
    name: worker-1
    uid: 31890e32-4ec8-4876-acf4-650727202119
  kind: Event
  lastTimestamp: "2027-01-10T08:46:14Z"
  message: 'Node worker-1 event: Registered Node worker-1 in Controller'
  metadata:
    creationTimestamp: "2027-01-10T08:46:14Z"
    name: worker-1.18f95c15c5ccbb27
    namespace: default
    resourceVersion: "280"
    uid: 05d9ce62-f0e2-47b2-8373-3607435e0e75
  reason: RegisteredNode
  reportingComponent: node-controller
  reportingInstance: ""
  source:
    component: node-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:14Z"
  involvedObject:
    apiVersion: v1
    kind: Node
    name: worker-2
    uid: a1a10d19-62cd-4aaa-a5ab-6597bb3dbb9a
  kind: Event
  lastTimestamp: "2027-01-10T08:46:14Z"
  message: 'Node worker-2 event: Registered Node worker-2 in Controller'
  metadata:
    creationTimestamp: "2027-01-10T08:46:14Z"
    name: worker-2.18f95c15c5ccfcb5
    namespace: default
    resourceVersion: "281"
    uid: 1c184590-6b5f-431c-a6d0-75b669d196fb
  reason: RegisteredNode
  reportingComponent: node-controller
  reportingInstance: ""
  source:
    component: node-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:14Z"
  involvedObject:
    apiVersion: v1
    kind: Node
    name: worker-3
    uid: 40ef283f-d305-4083-8b22-afc4e8c7be70
  kind: Event
  lastTimestamp: "2027-01-10T08:46:14Z"
  message: 'Node worker-3 event: Registered Node worker-3 in Controller'
  metadata:
    creationTimestamp: "2027-01-10T08:46:14Z"
    name: worker-3.18f95c15c5cd1e3f
    namespace: default
    resourceVersion: "282"
    uid: b1b2a8b3-7c09-447e-aadf-8893f291782f
  reason: RegisteredNode
  reportingComponent: node-controller
  reportingInstance: ""
  source:
    component: node-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:19Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: mailer
    namespace: printing
    resourceVersion: "313"
    uid: 8ea20a89-0d97-41ce-bf44-7b9697c7c08c
  kind: Event
  lastTimestamp: "2027-01-10T08:46:19Z"
  message: Scaled up replica set mailer-77f4c8759d from 0 to 1
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: mailer.18f95c16f2c3d30c
    namespace: printing
    resourceVersion: "330"
    uid: 97f9e595-6269-4e69-b20e-fafabdfc887a
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: ""
  source:
    component: deployment-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:19Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: orders
    namespace: printing
    resourceVersion: "317"
    uid: d4385cbe-6bb3-4f84-bc15-e0119c8f3efd
  kind: Event
  lastTimestamp: "2027-01-10T08:46:19Z"
  message: Scaled up replica set orders-858987f5f8 from 0 to 2
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: orders.18f95c16f5430dea
    namespace: printing
    resourceVersion: "336"
    uid: aa04a8d6-fb4f-414f-a063-8f1ec2b61d2a
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: ""
  source:
    component: deployment-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:19Z"
  involvedObject:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    name: orders
    namespace: printing
    resourceVersion: "334"
    uid: fa936584-d33a-4ddb-86bc-fcb0ce30e931
  kind: Event
  lastTimestamp: "2027-01-10T08:46:19Z"
  message: 'Pods selected by this PodDisruptionBudget (selector: &LabelSelector{MatchLabels:map[string]string{app:
    orders,},MatchExpressions:[]LabelSelectorRequirement{},}) were found to be unmanaged.
    As a result, the status of the PDB cannot be calculated correctly, which may result
    in undefined behavior. To account for these pods please set ".spec.minAvailable"
    field of the PDB to an integer value.'
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: orders.18f95c16fdf9383b
    namespace: printing
    resourceVersion: "354"
    uid: 3241aad0-57cb-44be-b777-92e94e099b2b
  reason: UnmanagedPods
  reportingComponent: controllermanager
  reportingInstance: ""
  source:
    component: controllermanager
  type: Warning
- action: Scheduling
  apiVersion: v1
  eventTime: "2027-01-10T08:46:17.933449Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: retouch-68dc47d4f9-svlg8
    namespace: printing
    resourceVersion: "295"
    uid: 21bbdedd-b619-48cb-b9c4-fd1720b21638
  kind: Event
  lastTimestamp: null
  message: '0/4 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s)
    were unschedulable, 2 Insufficient memory. no new claims to deallocate, preemption:
    0/4 nodes are available: 4 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: "2027-01-10T08:46:17Z"
    name: retouch-68dc47d4f9-svlg8.18f95c1686e5b33d
    namespace: printing
    resourceVersion: "296"
    uid: 65f93df0-acf4-461f-bfeb-85ed33606e9e
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-10T08:46:19Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: retouch
    namespace: printing
    resourceVersion: "320"
    uid: 38309a8d-6db7-4fcf-be2e-d874808ce879
  kind: Event
  lastTimestamp: "2027-01-10T08:46:19Z"
  message: Scaled up replica set retouch-68dc47d4f9 from 0 to 1
  metadata:
    creationTimestamp: "2027-01-10T08:46:19Z"
    name: retouch.18f95c16f645c345
    namespace: printing
    resourceVersion: "340"
    uid: 73abfc88-080a-40ef-8506-c26f42ebe79c
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: ""
  source:
    component: deployment-controller
  type: Normal
kind: List
metadata:
  resourceVersion: ""
