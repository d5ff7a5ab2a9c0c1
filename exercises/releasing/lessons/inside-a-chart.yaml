cluster: {nodes: 1, visitors: {url: 'http://web'}}
