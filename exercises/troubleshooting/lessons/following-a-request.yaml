incident: [1038, concepts]
cluster:
  visitors: {url: "http://photos.example", from: outside}
