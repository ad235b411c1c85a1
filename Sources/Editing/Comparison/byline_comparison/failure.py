"""The errors that an editor gets to read."""


class Failure(Exception):
    """Why a comparison or a merge is impossible, and what to do instead."""

    def __init__(self, cause: str, advice: str | None = None) -> None:
        super().__init__(f"{cause}; {advice}" if advice else cause)
        self.cause = cause


class Unreadable(Failure):
    """The text with this label cannot be read."""

    def __init__(self, label: str, failure: Failure) -> None:
        super().__init__(f"cannot compare {label}: {failure}")
        self.label = label
        self.cause = failure.cause
