# Two annotations make ingress-nginx ask for a password. The Secret has the users.
apiVersion: v1
kind: Secret
metadata: {name: staff}
stringData: {auth: "kim:$apr1$Zx3v$aR3Zl0fT1tVxj8sVQmZ9z/"}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: staff
  annotations:
    nginx.ingress.kubernetes.io/auth-type: basic
    nginx.ingress.kubernetes.io/auth-secret: staff
spec:
  rules:
  - host: photos.example
    http:
      paths:
      - {path: /staff, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
