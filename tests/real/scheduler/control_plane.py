"""A control plane of Kubernetes on loopback: etcd, the API server, the scheduler, and the controllers of StatefulSets and volumes.

Its nodes are objects without kubelets, so pods are scheduled but never run. `provision` stands in for a CSI driver.
"""
import contextlib
import http.client
import json
import pathlib
import secrets
import socket
import ssl
import subprocess
import time
from collections.abc import Iterator
from typing import Any

PROGRAMS = ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "openssl")
ZONE = "topology.kubernetes.io/zone"
Object = dict[str, Any]


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


class Api:
    def __init__(self, port: int, token: str, certificate: pathlib.Path, kubeconfig: pathlib.Path) -> None:
        self.port, self.token, self.certificate, self.kubeconfig = port, token, certificate, kubeconfig

    def call(self, method: str, path: str, body: Object | None = None) -> Any:
        context = ssl.create_default_context(cafile=self.certificate)
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.port, context=context, timeout=60)) as connection:
            headers = {"Authorization": "Bearer " + self.token, "Content-Type": "application/json"}
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            answer = connection.getresponse()
            text = answer.read().decode()
        if answer.status >= 300:
            raise OSError(f"{method} {path}: {answer.status} {text}")
        return json.loads(text) if text.startswith("{") else text

    def create(self, item: Object, namespace: str = "") -> None:
        group = ("/apis/" if "/" in item["apiVersion"] else "/api/") + item["apiVersion"]
        plural = item["kind"].lower() + ("es" if item["kind"].endswith("s") else "s")
        self.call("POST", f"{group}/namespaces/{namespace}/{plural}" if namespace else f"{group}/{plural}", item)

    def add_node(self, name: str, labels: dict[str, str], allocatable: dict[str, str] | None = None) -> None:
        room = {"cpu": "64", "memory": "256Gi", "ephemeral-storage": "16Gi", "pods": "110", **(allocatable or {})}
        self.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {**labels, "kubernetes.io/hostname": name}},
                     "status": {"capacity": room, "allocatable": room, "conditions": [{"type": "Ready", "status": "True"}]}})

    def provision(self, namespace: str, zone_of_node: dict[str, str], served: set[str]) -> None:
        """Makes a volume for each claim whose node the scheduler has chosen, in that node's zone."""
        for claim in self.call("GET", f"/api/v1/namespaces/{namespace}/persistentvolumeclaims")["items"]:
            about, spec = claim["metadata"], claim["spec"]
            node = about.get("annotations", {}).get("volume.kubernetes.io/selected-node")
            if node is None or about["uid"] in served:
                continue
            served.add(about["uid"])
            rule = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone_of_node[node]]}]}
            self.create({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-" + about["uid"]},
                         "spec": {"capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"],
                                  "storageClassName": spec["storageClassName"], "csi": {"driver": "test", "volumeHandle": about["uid"]},
                                  "claimRef": {"namespace": namespace, "name": about["name"], "uid": about["uid"]},
                                  "nodeAffinity": {"required": {"nodeSelectorTerms": [rule]}}}})

    def zones_of_pods(self, namespace: str, zone_of_node: dict[str, str], count: int) -> dict[str, str]:
        """Waits until so many pods have a node."""
        served: set[str] = set()
        deadline = time.monotonic() + 180
        while True:
            self.provision(namespace, zone_of_node, served)
            pods = self.call("GET", f"/api/v1/namespaces/{namespace}/pods")["items"]
            zones = {pod["metadata"]["name"]: zone_of_node[pod["spec"]["nodeName"]] for pod in pods if "nodeName" in pod["spec"]}
            if len(zones) >= count:
                return zones
            if time.monotonic() > deadline:
                raise TimeoutError(f"only {zones} are scheduled: {[pod['status'].get('conditions') for pod in pods]}")
            time.sleep(0.4)

    def uninstall(self, namespace: str) -> None:
        self.call("DELETE", f"/apis/apps/v1/namespaces/{namespace}/statefulsets")
        for path in (f"namespaces/{namespace}/pods?gracePeriodSeconds=0", f"namespaces/{namespace}/persistentvolumeclaims", "persistentvolumes"):
            self.call("DELETE", "/api/v1/" + path)
        self.call("DELETE", "/apis/storage.k8s.io/v1/storageclasses?labelSelector=!stays")
        self.delete_priority_classes()

    def delete_priority_classes(self) -> None:
        path = "/apis/scheduling.k8s.io/v1/priorityclasses"
        for one in self.call("GET", path)["items"]:
            if not one["metadata"]["name"].startswith("system-"):
                self.call("DELETE", f"{path}/{one['metadata']['name']}")


@contextlib.contextmanager
def control_plane(folder: pathlib.Path) -> Iterator[Api]:
    """Starts the programs with their files and logs in `folder`, and ends them afterwards."""
    clients, peers, port = f"http://127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}", free_port()
    key, certificate, kubeconfig = folder / "key.pem", folder / "certificate.pem", folder / "kubeconfig"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate, "-subj", "/CN=test",
                    "-addext", "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
    api = Api(port, secrets.token_hex(16), certificate, kubeconfig)
    (folder / "tokens.csv").write_text(f"{api.token},test,1,system:masters\n")
    kubeconfig.write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "test", "users": [{"name": "test", "user": {"token": api.token}}],
        "clusters": [{"name": "test", "cluster": {"server": f"https://127.0.0.1:{port}", "certificate-authority": str(certificate)}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
    with contextlib.ExitStack() as stack:
        def start(program: str, *options: str) -> None:
            log = stack.enter_context((folder / f"{program}.log").open("w"))
            stack.callback(stack.enter_context(subprocess.Popen([program, *options], stdout=log, stderr=log)).kill)

        start("etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
              f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}", f"--initial-cluster=default={peers}")
        start("kube-apiserver", f"--etcd-servers={clients}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", f"--secure-port={port}",
              "--endpoint-reconciler-type=none", "--allow-privileged", f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}",
              f"--token-auth-file={folder}/tokens.csv", "--authorization-mode=RBAC", "--service-account-issuer=test",
              f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}", "--service-cluster-ip-range=10.0.0.0/16",
              "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition,StorageObjectInUseProtection")
        for _ in range(180):
            with contextlib.suppress(OSError):
                api.call("GET", "/readyz")
                break
            time.sleep(1)
        else:
            raise TimeoutError((folder / "kube-apiserver.log").read_text()[-2000:])
        alone = (f"--kubeconfig={kubeconfig}", "--leader-elect=false", "--secure-port=0")
        start("kube-scheduler", *alone)
        start("kube-controller-manager", *alone, "--controllers=statefulset-controller,persistentvolume-binder-controller")
        yield api
