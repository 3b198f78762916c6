"""Lets `python -m nerima_privacy` run the `nerima-privacy` command."""

from nerima_privacy.cli import main

if __name__ == "__main__":
    main()
