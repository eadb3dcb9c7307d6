# Two pods of each role on the message path. The CPU requests are a quarter of the chart's defaults, to fit on two cores.
gateway: {replicas: 2, resources: {requests: {cpu: 250m}}}
api: {replicas: 2, resources: {requests: {cpu: 125m}}}
worker: {replicas: 2, resources: {requests: {cpu: 125m}}}
push: {resources: {requests: {cpu: 25m}}}
