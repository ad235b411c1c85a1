"""A peer that breaks the rules on purpose, for the lab's tests: rogue ATTACK [ARGUMENT...]

It shares no line with the daemon, only byline.proto. An attack is a function of `stranger` or
`member`, its arguments are words. It ends with exit 0 once it has done all that it wanted to do, or
the daemon has had enough of it.
"""
import sys

import member
import stranger
from peer import CutOff

name, *arguments = sys.argv[1:]
attack = getattr(stranger, name, None) or getattr(member, name)
try:
    attack(*arguments)
except CutOff as reason:
    print(f"cut off: {reason}")
