title: Repair a backup that saves nothing
type: practice
task: The backup Jobs of this cluster complete, but `/var/backups` on the node stays empty. Find out where the snapshot goes, and correct the CronJob.
cluster: {}
addons: [kubeadm]
files:
  etcd-backup.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: etcd-backup
      namespace: kube-system
    spec:
      schedule: "0 * * * *"  # at minute 0 of every hour
      concurrencyPolicy: Forbid  # never run two backups at the same time
      jobTemplate:
        spec:
          activeDeadlineSeconds: 600  # fail if the backup hangs
          template:
            metadata:
              labels:
                app: etcd-backup
            spec:
              restartPolicy: Never
              hostNetwork: true  # 127.0.0.1 is then the node, where etcd listens
              nodeSelector:  # run on a control plane node
                node-role.kubernetes.io/control-plane: ""
              tolerations:  # that node rejects Pods without this toleration
                - key: node-role.kubernetes.io/control-plane
                  effect: NoSchedule
              containers:
                - name: etcdctl
                  image: registry.k8s.io/etcd:3.6.8-0
                  command:
                    - etcdctl
                    - --cacert=/pki/ca.crt
                    - --cert=/pki/healthcheck-client.crt
                    - --key=/pki/healthcheck-client.key
                    - snapshot
                    - save
                    - /backup/etcd.db
                  volumeMounts:
                    - name: pki
                      mountPath: /pki
                      readOnly: true
                    - name: backup
                      mountPath: /backup
              volumes:
                - name: pki
                  hostPath:
                    path: /etc/kubernetes/pki/etcd
                - name: backup
                  emptyDir: {}
opening: [kubectl apply -f etcd-backup.yaml]
goals:
- goal: A Job of the CronJob leaves a valid snapshot at `/var/backups/etcd.db` on the node.
  feedback: >-
    A path in a container is not a path on the node. Follow the snapshot from the command to the mount, and from there to the volume.
    The logs of a Job show whether it could be written.
  do:
  - shell: |
      rm -f /var/backups/etcd.db
      kubectl create job check-backup --from=cronjob/etcd-backup -n kube-system
      sleep 30
      etcdutl snapshot status /var/backups/etcd.db 2>&1 || true
  expect: [{output: {matches: '(?s)(.*\n)?[0-9a-f]+, \d+, .*'}}]
  hints:
  - An `emptyDir` volume is deleted with its Pod.
  - Make the volume `backup` a `hostPath` volume, like the one for the certificates, and apply the file.
takeaway: "**Solved.** A Job that completes proves little. Test a backup by reading it."
solution:
  files:
    etcd-backup.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: etcd-backup
        namespace: kube-system
      spec:
        schedule: "0 * * * *"  # at minute 0 of every hour
        concurrencyPolicy: Forbid  # never run two backups at the same time
        jobTemplate:
          spec:
            activeDeadlineSeconds: 600  # fail if the backup hangs
            template:
              metadata:
                labels:
                  app: etcd-backup
              spec:
                restartPolicy: Never
                hostNetwork: true  # 127.0.0.1 is then the node, where etcd listens
                nodeSelector:  # run on a control plane node
                  node-role.kubernetes.io/control-plane: ""
                tolerations:  # that node rejects Pods without this toleration
                  - key: node-role.kubernetes.io/control-plane
                    effect: NoSchedule
                containers:
                  - name: etcdctl
                    image: registry.k8s.io/etcd:3.6.8-0
                    command:
                      - etcdctl
                      - --cacert=/pki/ca.crt
                      - --cert=/pki/healthcheck-client.crt
                      - --key=/pki/healthcheck-client.key
                      - snapshot
                      - save
                      - /backup/etcd.db
                    volumeMounts:
                      - name: pki
                        mountPath: /pki
                        readOnly: true
                      - name: backup
                        mountPath: /backup
                volumes:
                  - name: pki
                    hostPath:
                      path: /etc/kubernetes/pki/etcd
                  - name: backup
                    hostPath:
                      path: /var/backups
  run: kubectl apply -f etcd-backup.yaml
walkthrough:
- diagnose: The snapshot goes to an `emptyDir`, which is deleted with its Pod.
  run: kubectl get cronjob etcd-backup -n kube-system -o yaml
  shows: ["snapshot", "emptyDir: {}"]
- fix: Use the directory of the node.
- verify: Start one Job now, and look for its file.
  minutes: 0
  run: |
    kubectl create job trial -n kube-system --from=cronjob/etcd-backup
    sleep 30
    ls /var/backups
  shows: .db
wrong_answers:
- replace: ["mountPath: /backup\n", "mountPath: /backup\n                  readOnly: true\n"]
  fails: [1]
  misconception: Every directory of the node should be mounted read-only.
