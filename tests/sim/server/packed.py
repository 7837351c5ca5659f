"""Checks that a packed program serves its page and answers a change: packed.py COMMAND... The tests of the archive and the wheel call it."""
import sys

from served import Server

with Server(program=sys.argv[1:]) as server:
    page = server.request("GET", "/?token=" + server.token)
    assert page.status == 200 and "function design_view" in page.text, page.status
    design = server.ask("design", text=server.ask("start")["text"], changes=[{"field": "brokers", "value": "5"}])
    assert "5 brokers" in design["title"] and design["tiles"][1]["figure"].startswith("99.9"), design["tiles"]
    assert "Zone b is lost" in server.ask("film", text=design["text"], fault="us-east-1/b", seconds=10)["page"]
