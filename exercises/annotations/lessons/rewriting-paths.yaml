stage: public
about: >-
  The Ingress `shop` sends `shop.example` to `web`, and the Ingress `beta` sends its path `/beta` to version 2.0 of the shop.
  A real cluster also needs the Ingress controller ingress-nginx.
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
  beta.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: beta
    spec:
      selector:
        matchLabels:
          app: beta
      template:
        metadata:
          labels:
            app: beta
        spec:
          containers:
            - name: photo-shop
              image: photo-shop:2.0
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: beta
    spec:
      selector:
        app: beta
      ports:
        - port: 80
          targetPort: 8080
  beta-route.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: beta
    spec:
      ingressClassName: nginx
      rules:
        - host: shop.example
          http:
            paths:
              - path: /beta
                pathType: Prefix
                backend:
                  service:
                    name: beta
                    port:
                      number: 80
prepare: [kubectl rollout status deployment/beta, sleep 20]
url: http://shop.example/beta/
cluster: {nodes: 1}
panels: [Cluster+annotations, Metadata]
