"""The command line under the policy `quorum`."""

import json


def test_in_a_minority_claim_and_edit_exit_with_4_and_edit_withdraws_its_claim(lab):
    ada, _, _ = lab.newsroom("Ada", "Grace", "Linus", policy="quorum")
    lab.partition([1], [2, 3])
    asked = ada.run("claim", "story", "--wait", "1s", "--json")
    assert asked.returncode == 4
    assert "1 more confirmation, from Grace on host-2, Linus on host-3" in asked.stderr
    answer = json.loads(asked.stdout)
    assert answer["outcome"] == answer["lock"]["state"] == "pending"
    assert [one["editor"] for one in answer["lock"]["missing"]["members"]] == ["Grace", "Linus"]
    ada.output("release", "story")
    ada.output("claim", "story", "--wait", "0s", status=4)
    ada.output("release", "story")
    assert ada.output("edit", "story", "-n", "--", "echo", "ran", status=4) == ""
    assert ada.get("locks") == [], "the session took its claim along"


def test_an_unknown_policy_is_a_usage_error_and_creates_no_newsroom(lab):
    (ada,) = lab.up(1)
    refused = ada.run("init", "Gazette", "--name", "Ada", "--policy", "majority")
    assert refused.returncode == 64 and "majority" in refused.stderr
    ada.output("init", "Gazette", "--name", "Ada", "--policy", "quorum")
    ada.start_daemon()
    assert ada.answer("claim", "story")["outcome"] == "held", "alone, one is a majority"
    for wrong in ("soon", "-1s", "5y"):
        ada.output("claim", "story", "--wait", wrong, status=64)
