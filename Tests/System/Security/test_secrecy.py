"""What a machine on the same network can read."""

from attacks import Recording
from background import PROMPTLY
from kit import eventually

# Texts that only members may read. Each is long enough not to occur in random bytes.
SECRETS = [
    "The Daily Example", "Lovelace", "Hopper", "host-1", "host-2", "front-page", "Budget passes", "politics",
    "half done", "are you there", "deadline",
]


def test_a_packet_capture_reveals_no_name_of_a_person_host_or_article(lab):
    ada, grace = lab.up(2)
    recording = Recording(ada)
    lab.found("Ada Lovelace", "Grace Hopper")
    for host in lab.hosts:
        host.start_daemon()
    lab.meet()
    ada.output("claim", "front-page", "--title", "Budget passes", "--desk", "politics", "--note", "half done")
    lab.agree_on_lock("front-page")
    grace.output("ask", "front-page", "are you there")
    eventually("Ada is asked", lambda: [one["asks"] for one in ada.lock("front-page")["line"]] == [True], 5)
    grace.output("take", "front-page", "--yes", "--reason", "deadline")
    eventually("Ada's machine knows", lambda: ada.holder("front-page") == "Grace Hopper", PROMPTLY)
    for host in lab.hosts:
        host.stop_daemon()

    frames = recording.end()
    # Sent in plain text: the mDNS service type, and the protocol name in TLS handshakes.
    assert [text for text in ("_byline", "byline/1") if text.encode() not in frames] == []
    assert [text for text in SECRETS if text.encode() in frames] == []
