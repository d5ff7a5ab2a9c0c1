stage: distroless-gallery
changes:
  albums.yaml:
    "args: [albums]\n": |
      args: [albums]
                securityContext:
                  runAsNonRoot: true
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop: [ALL]
                  seccompProfile:
                    type: RuntimeDefault
prepare:
- kubectl wait --for=condition=Ready pod -l 'app in (web,albums)' --timeout=2m
- kubectl exec photographer -- curl -sS -X POST http://albums/samples
- kubectl set env deployment/albums PICTURES_DIR=/tmp
- sleep 40
cluster: {nodes: 1}
panels: [Pod+files, Cluster, Storage]
