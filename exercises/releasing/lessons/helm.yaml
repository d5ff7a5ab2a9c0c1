cluster: {nodes: 2, visitors: {url: 'http://shop-website'}}
