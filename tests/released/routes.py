"""The routes of `nines serve`, as lines such as "route POST /api/design answer.title". Each line is found by a request to the program."""
from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "scenarios/serve"))
from served import Server  # noqa: E402

ADVICE = {"profile": "etcd-3.6", "region": "frankfurt", "load": "200/s", "uptime": "99.9%"}
VALUES = 'orchestration:\n  clusterSize: "3"\n'


def route_lines(program: Path) -> set[str]:
    """The status of each route, the keys of its answer, and the names of the fields of both forms."""
    lines: set[str] = set()
    with Server(program=[str(program)]) as server:
        def post(name: str, case: str = "", **asked: Any) -> Any:
            status, response = server.lines(name, **asked)
            answer = response[-1].get("answer", {})
            lines.update(f"route POST /api/{name}{case} {part}" for part in [status, *response[-1], *(f"answer.{key}" for key in answer)])
            return answer

        lines.add(f"route GET / {server.request('GET', '/', headers={'Authorization': None}).status}")
        lines.add(f"route GET /?token {server.request('GET', '/?token=' + server.token).status}")
        start = post("start")
        lines |= {f"route field {form} {field['name']}" for form in ("advice_fields", "design_fields") for field in start[form]}
        text = start["text"]
        points = [post("design", text=text)["point"], post("design", "(library)", library="etcd-three-zones")["point"]]
        post("design", "(invalid)", text="kind: Scenario")
        post("compare", points=points, shown=1, pinned=0)
        post("film", text=text, fault="us-east-1/b", seconds=10)
        post("advice", values=ADVICE)
        post("keys", text=text, query="election")
        post("candidates", candidates=[{"name": "mine", "text": text, "assumed": []}])
        post("files", files=[{"name": "values.yaml", "text": VALUES}])
        post("requirements", text="kind: Requirements\nload: 5/s\n")
        for name in ("explain", "helm", "page", "bare", "nothing"):
            post(name, text=text)
        server.token = "wrong"
        post("start", "(wrong-token)")
        lines.add(f"route Ctrl-C exit {server.stop()}")
    return lines
