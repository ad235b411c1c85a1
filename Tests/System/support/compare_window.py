"""Operates the window of `byline compare` on a `screen.Screen`, with real keys and clicks.

It finds bars by their colour, which is the same with every toolkit. That needs ImageMagick.
"""

import itertools

from screen import patiently

TITLE = " against .*LibreOffice"
INFO, WARNING = bytes((189, 229, 248)), bytes((254, 239, 179))
# Wider than any icon of a bar's colour, and taller than any letter.
BAR_PIXELS, BUTTON_PIXELS = 100, 18
LIST_BUTTONS_WIDTH, LIST_BUTTONS_ABOVE_BOTTOM = 385, 78


def rows_of(screen, window):
    """The window's pixels as RGB. There are no rows if it has closed."""
    picture = screen.home / "window.ppm"
    if screen.run("import", "-silent", "-window", window, "-depth", "8", "-strip", picture).returncode:
        return []
    _, size, _, pixels = picture.read_bytes().split(b"\n", 3)
    length = 3 * int(size.split()[0])
    return [pixels[start:start + length] for start in range(0, len(pixels), length)]


def find_button(screen, window):
    """The place of Use this text in the window, or None."""
    rows = rows_of(screen, window)
    bar = [y for y, row in enumerate(rows) if INFO * BAR_PIXELS in row]
    if not bar:
        return None
    x = max(rows[y].rfind(INFO * 2) for y in bar) // 3 - 40
    # Upwards: without GTK or Qt, 26.8 shows a bar of its own above Byline's, also with a button.
    column = range(bar[-1], bar[0] - 1, -1)
    for is_bar, run in itertools.groupby(column, lambda y: rows[y][3 * x:3 * x + 3] == INFO):
        if not is_bar and len(run := list(run)) >= BUTTON_PIXELS:
            return x, run[len(run) // 2]
    return None


def has_bar(screen, window, colour):
    return any(colour * BAR_PIXELS in row for row in rows_of(screen, window))


def has_warning(screen, title=TITLE):
    """Whether the window has a yellow bar, as it does after a refusal."""
    return has_bar(screen, screen.sees_window(title), WARNING)


def activate(screen, title):
    window = screen.sees_window(title)
    screen.run("xdotool", "windowactivate", "--sync", window)
    return window


def close_list(screen):
    activate(screen, "Manage Changes")
    screen.run("xdotool", "key", "Escape")
    patiently("Manage Changes closes", lambda: not screen.windows("Manage Changes"))


def click(screen, window, x, y):
    screen.run("xdotool", "mousemove", "--window", window, str(x), str(y), "click", "1")


def decide_all(screen, fraction):
    """Clicks the button of Manage Changes at that fraction of its width, and closes it."""
    def size():
        rows = rows_of(screen, window)
        # A dialog that is not drawn yet has few colours.
        return len(set(rows)) > BUTTON_PIXELS and (len(rows[0]) // 3, len(rows))

    window = activate(screen, "Manage Changes")
    width, height = patiently("Manage Changes is drawn", size)
    # Only GTK spreads the buttons over a wider dialog.
    width = width if screen.environment["SAL_USE_VCLPLUGIN"] == "gtk3" else min(width, LIST_BUTTONS_WIDTH)
    click(screen, window, int(fraction * width), height - LIST_BUTTONS_ABOVE_BOTTOM)
    close_list(screen)


def accept_all(screen):
    decide_all(screen, 0.61)


def reject_all(screen):
    decide_all(screen, 0.84)


def use_this_text(screen, title=TITLE):
    """Clicks the button. Manage Changes must not cover it."""
    window = activate(screen, title)
    click(screen, window, *patiently("the bar has its button", lambda: find_button(screen, window)))
