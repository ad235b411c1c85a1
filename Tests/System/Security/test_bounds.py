"""The bounds that openapi.yaml gives for request bodies, each from both sides."""

KEY = "a" * 64
SAFE = 2**53 - 1


def text(path, field, size):
    # A check refuses the fields of other requests.
    others = "" if path.endswith("check") else ',"answer":"decline","member":"Nobody"'
    return path, f'{{"{field}":"$"{others}}}', ["a" * size], ["a" * (size + 1)]


CLAIM = {"desk": 64, "title": 256, "note": 256, "agent": 64, "revision": 128}
TEXT_BYTES = {
    "locks/a/claim": CLAIM,
    "locks/a/wait": CLAIM,
    "locks/a/take": {"note": 256, "agent": 64, "revision": 128, "reason": 256},
    "locks/a/release": {"revision": 128},
    "locks/a/check": {"revision": 128},
    "locks/a/ask": {"message": 256},
    "locks/a/answer": {"message": 256},
    "members/rename": {"editor": 128, "device": 128},
    "actions": {"type": 128},
}
# A route, a body with $ in place of one value, the last values within the bound, and the first beyond it.
BOUNDS = [
    ("locks/a/wait", '{"seconds":$}', [0, 31622400], [-1, 31622401]),
    ("locks/a/ask", '{"seconds":$}', [1, 86400], [0, 86401, 1.5]),
    ("locks/a/answer", '{"answer":"later","seconds":$}', [1, 86400], [0, 86401]),
    ("locks/a/check", '{"token":$}', [0, SAFE], [-1, SAFE + 1]),
    ("locks/a/check", f'{{"claim":"$-{KEY}"}}', [SAFE], ["+1", 10**16]),
    ("notices/seen", f'{{"notices":["$-{KEY}"]}}', [1], ["+1", 10**16]),
    ("invites", '{"expiresSeconds":$}', [1, 31536000], [0, 31536001]),
    ("locks/b/claim", '{"above":$}', [0], [-1, SAFE + 1]),
    ("invites", '{"uses":$}', [1, 1024], [0, 1025]),
    *(text(path, field, size) for path, sizes in TEXT_BYTES.items() for field, size in sizes.items()),
]


def test_a_value_at_its_bound_is_accepted_and_the_next_one_is_refused_with_400(lab):
    (ada,) = lab.newsroom("Ada")
    curl = ["curl", "--silent", "--write-out", " %{http_code}", "--unix-socket", ada.socket_path()]
    for path, template, inside, outside in BOUNDS:
        for value in inside + outside:
            body = template.replace("$", str(value))
            answer = ada.execute(*curl, "--data", body, f"http://localhost/v1/{path}")
            assert answer.endswith(" 400") == (value in outside), f"{path} {body}: {answer}"
