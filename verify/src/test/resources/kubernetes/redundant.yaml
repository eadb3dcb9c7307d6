# Two pods of each role on the message path, with requests that fit on two cores.
gateway: {replicas: 2, resources: {requests: {cpu: 100m}}}
api: {replicas: 2, resources: {requests: {cpu: 100m}}}
worker: {replicas: 2, resources: {requests: {cpu: 100m}}}
