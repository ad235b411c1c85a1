"""Carries the visible area and the cursor over a reload."""

import contextlib
from typing import Any

from com.sun.star.uno import Exception as UnoException

from .office import is_spreadsheet, run_command

# Writer scrolls until a cursor outside the visible area is this part of the height away from its edge.
SCROLL_MARGIN = 0.3
LINE_TWIPS = 300
END_TWIPS = 2**30


def place_in(model: Any) -> Any:
    """The view data of Calc or Writer, or the number of the slide. None in a print preview."""
    controller = model.getCurrentController()
    with contextlib.suppress(AttributeError, UnoException):
        if is_spreadsheet(model) or hasattr(controller, "getViewCursor"):
            return controller.getViewData()
        return controller.getCurrentPage().Number
    return None


def go_to(place: Any, model: Any) -> bool:
    """Returns false if it is too early: Writer must have painted the document first."""
    controller = model.getCurrentController()
    with contextlib.suppress(AttributeError, ValueError, UnoException):
        if place is None:
            return True
        if is_spreadsheet(model):
            controller.restoreViewData(place)
        elif hasattr(controller, "getViewCursor"):
            return _TextView(controller, place).restore()
        else:
            controller.setCurrentPage(model.getDrawPages().getByIndex(place - 1))
    return True


class _TextView:
    """Writer restores view data only for a document's last author, but anybody can jump to its cursor."""

    def __init__(self, controller: Any, view_data: str) -> None:
        self._controller = controller
        self._x, self._y, self._zoom, _, self._top, _, self._bottom, self._zoom_type, _ = _numbers(view_data)

    def restore(self) -> bool:
        # Counting the pages lays out all of them.
        self._controller.getPropertyValue("PageCount")
        if self._move_cursor(END_TWIPS, END_TWIPS) == self._move_cursor(0, 0):
            return False
        top, bottom = self._visible_range()
        margin = int((bottom - top) * SCROLL_MARGIN)
        from_above, from_below = (0, self._top + bottom - top - margin), (END_TWIPS, self._top + margin)
        # A position between two pages stands for the nearest line, so one of the two ways may miss.
        miss = self._scroll(*from_above) if self._top > 0 else self._scroll(0)
        if miss > LINE_TWIPS and self._scroll(*from_below) > miss:
            self._scroll(*from_above)
        # An editable window would follow a cursor that she had scrolled away from.
        if self._controller.getModel().isReadonly() or self._top <= self._y < self._bottom:
            self._move_cursor(self._x, self._y)
        return True

    def _move_cursor(self, x: int, y: int) -> list[int]:
        self._controller.restoreViewData(f"{x};{y};{self._zoom};0;0;1;1;{self._zoom_type};0")
        run_command(self._controller, ".uno:RestoreEditingView")
        return _numbers(self._controller.getViewData())[:2]

    def _scroll(self, *stops: int) -> int:
        """Lets the view follow the cursor, and returns by how much it misses its old position."""
        cursor = self._controller.getViewCursor()
        for y in stops:
            self._move_cursor(0, y)
            # A read-only window follows only a selection.
            if not cursor.goRight(1, True):
                cursor.goLeft(1, True)
            cursor.collapseToStart()
        return abs(self._visible_range()[0] - self._top)

    def _visible_range(self) -> tuple[int, int]:
        numbers = _numbers(self._controller.getViewData())
        return numbers[4], numbers[6]


def _numbers(view_data: str) -> list[int]:
    return [int(field) for field in view_data.split(";")]
