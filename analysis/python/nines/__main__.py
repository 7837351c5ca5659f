"""`python -m nines serve` runs the program, also if only the wheel has it."""
import os
import sys

from .errors import ProgramError
from .process import find_program


def main() -> None:
    try:
        program = find_program()
        os.execv(program, [program, *sys.argv[1:]])
    except (ProgramError, OSError) as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
