"""What a node keeps across restarts: its seed, facts, clock, claims and promises."""

import os
import pickle
from pathlib import Path

RESERVED_STAMPS = 1_000


class Store:
    def __init__(self, directory):
        self.path = Path(directory) / "state"
        self.seed = os.urandom(32)
        self.newsroom = b""
        self.facts = b""  # An encoded Facts message.
        self.ceiling = 0  # No stamp above this has been used.
        self.claims = {}  # Encoded Claims by article.
        self.promises = {}  # The term, stamp and member of the acknowledged claim, by article.
        if self.path.exists():
            vars(self).update(pickle.loads(self.path.read_bytes()))
        self.clock = self.ceiling

    def save(self):
        names = ("seed", "newsroom", "facts", "ceiling", "claims", "promises")
        draft = self.path.with_suffix(".new")
        with open(draft, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
            pickle.dump({name: getattr(self, name) for name in names}, file)
            file.flush()
            os.fsync(file.fileno())
        draft.replace(self.path)

    def observe(self, *stamps):
        self.clock = max(self.clock, *stamps)

    def stamp(self):
        self.clock += 1
        if self.clock > self.ceiling:
            self.ceiling = self.clock + RESERVED_STAMPS
            self.save()
        return self.clock
