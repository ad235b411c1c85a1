"""Decides whether a window can be changed without disturbing the editor.

A reload or a change of bars moves the keyboard focus to the document's text. It does so from a field, from
another document, and in some versions from another program. So an update waits while the editor is in
another window, a dialog, a menu or a toolbar's field, and during a slide show.
"""

from typing import Any

from com.sun.star.accessibility.AccessibleRole import LIST, TEXT
from com.sun.star.accessibility.AccessibleStateType import FOCUSED

from .dialogs import is_dialog_open
from .office import accessible_context, controllers_of, service


def is_active(controller: Any) -> bool:
    """False also while a dialog has the focus, or one of GTK's fields, such as the search field."""
    return bool(service("awt.Toolkit").getActiveTopWindow() == controller.getFrame().getContainerWindow())


def has_focus(model: Any) -> bool:
    """Whether her keys go to this document, and not to a field of a toolbar."""
    return any(is_active(one) and not _is_in_toolbar(one) for one in controllers_of(model))


def focus_opened(model: Any) -> None:
    """With GTK, a document that has just replaced the Start Center may have no focus until it is clicked."""
    controller = model.getCurrentController()
    is_current = controller and controller.getFrame() == service("frame.Desktop").getCurrentFrame()
    if is_current and not is_active(controller) and not is_dialog_open():
        controller.ComponentWindow.setFocus()


def _is_in_toolbar(controller: Any) -> bool:
    elements = controller.getFrame().LayoutManager.getElements()
    toolbars = [one.getRealInterface() for one in elements if "/toolbar/" in one.ResourceURL]
    return any(map(_has_focused_field, toolbars))


def _has_focused_field(control: Any) -> bool:
    context = control and accessible_context(control)
    # A list of fonts has thousands of children.
    if not context or context.getAccessibleRole() == LIST:
        return False
    if context.getAccessibleRole() == TEXT:
        states = context.getAccessibleStateSet()
        # It is a bit mask from version 7.5 on.
        return bool(states & FOCUSED if isinstance(states, int) else states.contains(FOCUSED))
    children = map(context.getAccessibleChild, range(context.getAccessibleChildCount()))
    return any(map(_has_focused_field, children))
