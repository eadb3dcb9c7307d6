apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication: {x509: {clientCAFile: /state/ca.crt}}
tlsCertFile: /state/node.crt
tlsPrivateKeyFile: /state/node.key
clusterDNS: [10.88.0.1]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
protectKernelDefaults: true
oomScoreAdj: 0
# There is no registry from which to pull a deleted image.
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi, nodefs.available: 200Mi, imagefs.available: 200Mi}
