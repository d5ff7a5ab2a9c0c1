stage: front-page
changes:
  web.yaml: {"  name: web\n": "  name: web\n  labels:\n    app: web\n    tier: frontend\n"}
cluster: {nodes: 2}
