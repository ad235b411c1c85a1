"""Deadlines and caps."""

# LibreOffice is frozen while it waits for an answer. The server takes at most 3 s before a save.
ANSWER_SECONDS = 5.0

# Nothing is frozen while a button's command runs, and a take-over waits for the holder's save.
COMMAND_SECONDS = 20.0

# Quitting does not wait longer than this for the server.
QUIT_SECONDS = 1.0

# A server that keeps dying is started at most this often in the period.
STARTS_PER_PERIOD = 5
START_PERIOD_SECONDS = 60.0

# After the save of a hand-over, input resumes by then even if the window was not told to turn read-only.
STOPPED_INPUT_SECONDS = 5.0

# A document counts as closed if what looks like its reload has no window by then. The time in which
# LibreOffice is frozen does not count.
RELOAD_SECONDS = 30

# After a reload, input resumes by then even if the cursor could not be put back, as in an empty text.
PLACE_SECONDS = 1.5
# Between the attempts at that.
PAINT_SECONDS = 0.03

# How often a postponed reload or bar is considered again: not every change of the focus has an event.
POSTPONE_SECONDS = 0.25

# How often a spreadsheet is checked for text in its input line.
CELL_SECONDS = 0.5

# Typing is reported this often, so that colleagues see the editor as active.
ACTIVITY_SECONDS = 30.0

# Long enough to read two lines.
MESSAGE_SECONDS = 20.0
