# A profile for a cluster with two cores. Only the gateways are redundant. See "Sizing" in docs/install/kubernetes.md.

# A CPU request is also a weight: it keeps a gateway responsive while other pods start.
gateway:
  replicas: 2
  # On two cores, G1 costs more CPU time than its shorter pauses save.
  garbageCollector: serial
  resources:
    requests: {cpu: 160m, memory: 512Mi}
    limits: {memory: 512Mi}
  autoscaling: {min: 2, max: 3, cpuPercent: 300}

api:
  replicas: 1
  resources:
    requests: {cpu: 80m, memory: 768Mi}
    limits: {memory: 768Mi}
  autoscaling: {min: 1, max: 2, cpuPercent: 600}

worker:
  replicas: 1
  resources:
    requests: {cpu: 80m, memory: 512Mi}
    limits: {memory: 512Mi}
  autoscaling: {min: 1, max: 2, cpuPercent: 600}

push:
  replicas: 1
  resources:
    requests: {cpu: 20m, memory: 512Mi}
    limits: {memory: 512Mi}
