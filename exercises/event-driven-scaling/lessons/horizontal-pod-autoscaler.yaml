stage: measured-front-page
panels: [Scaling, Chart, Cluster]
