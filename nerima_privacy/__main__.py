"""`python -m nerima_privacy` is the command `nerima-privacy`."""

from nerima_privacy.cli import main

if __name__ == "__main__":
    main()
