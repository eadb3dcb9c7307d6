"""Serves the resource and custom metrics APIs to the test cluster's HorizontalPodAutoscalers.

This script substitutes for metrics-server and Prometheus Adapter, which Debian and conda-forge do not package.
CPU and memory usage come from the kubelet. A custom metric is the sum of a gauge's series in a pod's /metrics.
"""

import json
import math
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit
from urllib.request import urlopen

CLIENT_TLS = ssl.create_default_context(cafile="/state/ca.crt")
CLIENT_TLS.load_cert_chain("/state/admin.crt", "/state/admin.key")


def kubernetes(path):
    with urlopen(f"https://127.0.0.1:6443/api/v1/{path}", context=CLIENT_TLS, timeout=10) as response:
        return json.load(response)


def running_pods(namespace, query):
    """Returns the IP address of each running pod that the query selects, by name."""
    pods = kubernetes(f"namespaces/{namespace}/pods?{query}")["items"]
    return {pod["metadata"]["name"]: pod["status"]["podIP"] for pod in pods if pod["status"]["phase"] == "Running"}


def now():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def read_gauge(address, gauge):
    """Returns NaN if the pod does not respond or has no such gauge."""
    try:
        with urlopen(f"http://{address}:8080/metrics", timeout=3) as response:
            lines = response.read().decode().splitlines()
    except (OSError, HTTPException):
        return math.nan
    values = [float(line.split()[-1]) for line in lines if line.startswith((gauge + " ", gauge + "{"))]
    return sum(values) if values else math.nan


def custom_metrics(namespace, pods, gauge):
    with ThreadPoolExecutor(max_workers=16) as pool:
        values = pool.map(lambda address: read_gauge(address, gauge), pods.values())
    for name, value in zip(pods, values):
        if math.isfinite(value):
            yield {
                "describedObject": {"kind": "Pod", "apiVersion": "/v1", "namespace": namespace, "name": name},
                "metric": {"name": gauge},
                "timestamp": now(),
                "value": f"{round(value * 1000)}m",
            }


def container_usage(container):
    usage = {"cpu": f"{container['cpu']['usageNanoCores']}n", "memory": str(container["memory"]["workingSetBytes"])}
    return {"name": container["name"], "usage": usage}


def resource_metrics(namespace, pods):
    for pod in kubernetes("nodes/node/proxy/stats/summary?only_cpu_and_memory=true")["pods"]:
        reference = pod["podRef"]
        containers = [container_usage(c) for c in pod.get("containers") or [] if "usageNanoCores" in c.get("cpu", {})]
        if containers and reference["namespace"] == namespace and reference["name"] in pods:
            yield {"metadata": reference, "timestamp": now(), "window": "15s", "containers": containers}


def discovery(api, name, kind):
    resource = {"name": name, "kind": kind, "singularName": "", "namespaced": True, "verbs": ["get", "list"]}
    return {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": api, "resources": [resource]}


def route(url):
    """Returns the response body, or None for an unknown path."""
    segments = url.path.split("/")[2:]
    api = "/".join(segments[:2])
    match api, segments[2:]:
        case "metrics.k8s.io/v1beta1", []:
            return discovery(api, "pods", "PodMetrics")
        case "custom.metrics.k8s.io/v1beta2", []:
            return discovery(api, "pods/*", "MetricValueList")
        case "metrics.k8s.io/v1beta1", ["namespaces", namespace, "pods"]:
            kind, items = "PodMetricsList", resource_metrics(namespace, running_pods(namespace, url.query))
        case "custom.metrics.k8s.io/v1beta2", ["namespaces", namespace, "pods", "*" | "%2A", gauge]:
            kind, items = "MetricValueList", custom_metrics(namespace, running_pods(namespace, url.query), gauge)
        case _:
            return None
    return {"kind": kind, "apiVersion": api, "metadata": {}, "items": list(items)}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        result = route(urlsplit(self.path))
        if result is None:
            self.send_error(404)
            return
        body = json.dumps(result).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/state/node.crt", "/state/node.key")
    server = ThreadingHTTPServer(("127.0.0.1", 4443), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.serve_forever()
