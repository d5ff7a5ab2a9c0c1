"""A valid manifest, into which the tests of manifest errors put their mistakes."""

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  nodeName: n1
  tolerations:
    - key: team
      operator: Exists
  containers:
    - name: main
      image: nginx
"""
