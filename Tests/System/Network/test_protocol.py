"""A node in Python that was written from Protocol.md and byline.proto alone."""

from pathlib import Path

import pytest
from tools import needs, succeeds


def cryptography_and_protobuf():
    return succeeds("/usr/bin/python3 -c 'import cryptography, google.protobuf'")


@needs("/usr/bin/protoc", cryptography_and_protobuf)
@pytest.mark.parametrize("scenario", ["vectors", "day", "holders"])
def test_an_independent_implementation_of_the_protocol_works_with_a_real_daemon(lab, scenario):
    ada, node = lab.up(2)
    ada.output("init", "The Daily Example", "--name", "Ada")
    ada.start_daemon()
    script = Path(__file__).parent / "node/scenarios.py"
    result = node.begin("/usr/bin/python3", "-B", script, scenario, ada.home).end(300)
    assert result.returncode == 0, result.stdout + result.stderr
