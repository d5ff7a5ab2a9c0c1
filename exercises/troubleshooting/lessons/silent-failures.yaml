incident: [3266, network-policies, rbac]
cluster:
  visitors: {url: "http://albums", from: gallery}
