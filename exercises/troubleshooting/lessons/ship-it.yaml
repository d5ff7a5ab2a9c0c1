stage: built-front-page
panels: [Registry, Cluster]
