# CPU is not a metric here, because starting JVMs would decide the result.
gateway:
  autoscaling:
    enabled: true
    min: 2
    max: 3
    cpuPercent: 0
    connections: 40
    behavior:
      scaleDown: {stabilizationWindowSeconds: 10, policies: [{type: Pods, value: 1, periodSeconds: 15}]}
worker:
  autoscaling: {enabled: true, min: 2, max: 2, cpuPercent: 0, queueFrames: 50}
