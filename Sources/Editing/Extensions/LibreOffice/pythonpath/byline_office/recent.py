"""Keeps the traces of Byline's own loads and saves out of Recent Documents."""

import contextlib
from collections.abc import Iterator
from typing import Any

from com.sun.star.uno import Exception as UnoException

from .files import path_of
from .office import configuration


def forget_read_only(url: str) -> None:
    """The list remembers the mode, and would reopen the file as if the editor had chosen it."""
    with contextlib.suppress(UnoException), _changing() as recent:
        recent.ItemList.getByName(url).setPropertyValue("ReadOnly", False)


def forget(url: str) -> None:
    with contextlib.suppress(UnoException), _changing() as recent:
        items, order = recent.ItemList, recent.OrderList
        places = [order.getByName(str(index)) for index in range(len(order.getElementNames()))]
        names = [place.HistoryItemRef for place in places]
        kept = [name for name in names if path_of(name) != path_of(url)]
        for index, place in enumerate(places):
            if index < len(kept):
                place.setPropertyValue("HistoryItemRef", kept[index])
            else:
                order.removeByName(str(index))
        for name in set(names) - set(kept):
            items.removeByName(name)


@contextlib.contextmanager
def _changing() -> Iterator[Any]:
    histories = configuration("/org.openoffice.Office.Histories/Histories")
    yield histories.getByName("PickList")
    histories.commitChanges()
