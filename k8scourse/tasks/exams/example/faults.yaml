# Each learner gets one of these faults for each goal.
# After you change the application, delete this file and run `k8scourse task faults` on this folder.
catalog:
- id: selector-1
  object: Service/$(catalog)
  operator: selector
  set:
    spec.selector.app: $(loans)
- id: port-1
  object: Service/$(catalog)
  operator: port
  set:
    spec.ports[0].port: $(port)
- id: reference-1
  object: Deployment/$(catalog)
  operator: reference
  set:
    spec.template.spec.volumes[0].configMap.name: $(page.name)-main
- id: probe-1
  object: Deployment/$(catalog)
  operator: probe
  set:
    spec.template.spec.containers[0].readinessProbe.httpGet.port: 9090
loans:
- id: selector-1
  object: Service/$(loans)
  operator: selector
  set:
    spec.selector.app: $(catalog)
- id: port-1
  object: Service/$(loans)
  operator: port
  set:
    spec.ports[0].port: $(port)
- id: reference-1
  object: Deployment/$(loans)
  operator: reference
  set:
    spec.template.spec.containers[0].env[0].valueFrom.secretKeyRef.name: $(loans)-database-prod
- id: policy-1
  object: NetworkPolicy/$(loans)
  operator: policy
  set:
    spec.podSelector.matchLabels.app: $(client)
- id: class-1
  object: PersistentVolumeClaim/$(loans)-data
  operator: class
  set:
    spec.storageClassName: disk-old
reminders:
- id: selector-1
  object: Deployment/reminders
  operator: selector
  set:
    spec.template.spec.nodeSelector.pool: $(pool.name)-1
- id: reference-1
  object: Deployment/reminders
  operator: reference
  set:
    spec.template.spec.serviceAccountName: mailer
- id: permission-1
  object: Role/read-settings
  operator: permission
  unset:
  - rules[0].verbs[0]
- id: toleration-1
  object: Deployment/reminders
  operator: toleration
  set:
    spec.template.spec.tolerations[0].key: $(pool.name)
